"""The calls of Windows that Python's library lacks. Each raises OSError if Windows refuses."""

import ctypes
import sys
from ctypes import POINTER, byref, c_size_t, c_void_p, sizeof
from ctypes.wintypes import BOOL, DWORD, HANDLE, LARGE_INTEGER, LPWSTR
from pathlib import Path

assert sys.platform == "win32"

THIS_PROCESS, TOKEN_QUERY, TOKEN_USER = HANDLE(-1), 0x8, 1
JOB_EXTENDED_LIMITS, BREAKAWAY_OK, KILL_ON_JOB_CLOSE = 9, 0x800, 0x2000
_kernel32, _advapi32 = (ctypes.WinDLL(name, use_last_error=True) for name in ("kernel32", "advapi32"))
_kernel32.CreateJobObjectW.restype = HANDLE


class _BasicLimits(ctypes.Structure):  # JOBOBJECT_BASIC_LIMIT_INFORMATION
    _fields_ = [
        ("times", LARGE_INTEGER * 2),
        ("flags", DWORD),
        ("working_set", c_size_t * 2),
        ("processes", DWORD),
        ("affinity", c_size_t),
        ("classes", DWORD * 2),
    ]


class _Limits(ctypes.Structure):  # JOBOBJECT_EXTENDED_LIMIT_INFORMATION
    _fields_ = [("basic", _BasicLimits), ("io", LARGE_INTEGER * 6), ("memory", c_size_t * 4)]


class _SecurityAttributes(ctypes.Structure):
    _fields_ = [("length", DWORD), ("descriptor", c_void_p), ("inherit", BOOL)]


def end_children_with_this_process() -> None:
    """Makes Windows end the processes that this one starts from now on, and theirs, however this one ends.

    They are in a job object whose only handle belongs to this process.
    """
    job, limits = HANDLE(_checked(_kernel32.CreateJobObjectW(None, None))), _Limits()
    limits.basic.flags = KILL_ON_JOB_CLOSE | BREAKAWAY_OK
    _checked(_kernel32.SetInformationJobObject(job, JOB_EXTENDED_LIMITS, byref(limits), sizeof(limits)))
    _checked(_kernel32.AssignProcessToJobObject(job, THIS_PROCESS))


def make_private_folder(folder: Path) -> None:
    """A new folder that only this user, the administrators and the system may open, as in the user's own folder."""
    rights = "D:P" + "".join(f"(A;OICI;FA;;;{account})" for account in (_user(), "BA", "SY"))
    descriptor = c_void_p()
    _checked(_advapi32.ConvertStringSecurityDescriptorToSecurityDescriptorW(rights, 1, byref(descriptor), None))
    try:
        attributes = _SecurityAttributes(sizeof(_SecurityAttributes), descriptor, False)
        _checked(_kernel32.CreateDirectoryW(str(folder), byref(attributes)))
    finally:
        _kernel32.LocalFree(descriptor)


def _user() -> str:
    """The user's security identifier, such as S-1-5-21-1-2-3-1001."""
    token, user, text = HANDLE(), ctypes.create_string_buffer(256), LPWSTR()
    _checked(_advapi32.OpenProcessToken(THIS_PROCESS, TOKEN_QUERY, byref(token)))
    try:
        _checked(_advapi32.GetTokenInformation(token, TOKEN_USER, user, sizeof(user), byref(DWORD())))
        _checked(_advapi32.ConvertSidToStringSidW(ctypes.cast(user, POINTER(c_void_p)).contents, byref(text)))
        return str(text.value)
    finally:
        _kernel32.LocalFree(text)
        _kernel32.CloseHandle(token)


def _checked(result: int | None) -> int:
    if not result:
        raise ctypes.WinError(ctypes.get_last_error())
    return result

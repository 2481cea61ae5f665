// Comes before a script RELEASE-MODULE.jsh.
begin(release);

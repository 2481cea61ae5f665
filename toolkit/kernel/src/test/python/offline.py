"""A browser for pages that have to work from a folder. LAB_BROWSER names its program."""

import os
from contextlib import contextmanager

from effort import PATIENCE


@contextmanager
def offline_browser(test, folder):
    """Gives a page. The test fails if a script fails, or if a request fails or leaves the folder."""
    from playwright.sync_api import sync_playwright

    faults = []
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=os.environ["LAB_BROWSER"], args=["--disable-gpu"])
        page = browser.new_page(offline=True)
        page.set_default_timeout(PATIENCE * 1000)
        page.on("request", lambda request: request.url.startswith(folder.as_uri() + "/") or faults.append(request.url))
        page.on("requestfailed", lambda request: "ABORTED" in request.failure or faults.append(request.url))
        page.on("pageerror", lambda error: faults.append(error))
        yield page
        browser.close()
    test.assertEqual([], faults)


def follow(link):
    """Clicks a link, and waits until the next page is whole. A click alone returns once that page has begun to arrive."""
    with link.page.expect_navigation(wait_until="load"):
        link.click()

// The browser that tests, measurements and pictures drive.

import { existsSync } from "node:fs";
import { chromium } from "playwright-core";

const ALWAYS = [
  "--no-sandbox",
  "--disable-quic",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
  // Frames of other sites get their own process, as in a visitor's browser.
  "--site-per-process",
  // Without it each window has two more processes, for suggestions below an address bar that nobody sees.
  "--disable-features=WebUIOmniboxPopup,WebUIOmniboxAimPopup",
];

const installed = ["/usr/bin/chromium", "/usr/bin/chromium-headless-shell"].find((path) => existsSync(path));

/** Starts Chromium without a window, with more arguments if there are any. */
export const launch = (...more) =>
  chromium.launch({ executablePath: process.env.CHROMIUM || installed, args: [...ALWAYS, ...more] });

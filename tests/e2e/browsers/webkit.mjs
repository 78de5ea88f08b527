// Drives WebKit (Debian's MiniBrowser) over WebDriver on a virtual display.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout } from 'node:timers/promises';
import { Builder, By, Capabilities, Key } from 'selenium-webdriver';
import { waitForServer } from 'selenium-webdriver/http/util.js';
import { findFreePort } from 'selenium-webdriver/net/portprober.js';
import { Select } from 'selenium-webdriver/lib/select.js';
import { program } from './programs.mjs';

const START_MS = 40_000;

/** MiniBrowser sometimes hangs on startup, before any page loads. If so, retries once with a new driver. */
export async function start() {
  let driver = await startDriver();
  return {
    visit: async (size) => {
      const visit = await Promise.race([driver.visit(size), setTimeout(START_MS, null, { ref: false })]);
      if (visit) return visit;
      console.log("WebKit didn't start. Restarting its driver.");
      await driver.stop();
      driver = await startDriver();
      return driver.visit(size);
    },
    stop: () => driver.stop(),
  };
}

/** Starts the display and the driver. Each visit gets a separate browser. */
async function startDriver() {
  const screen = await startScreen();
  const port = await findFreePort();
  // A frozen page outlives its driver, so they get a process group that can be killed as a whole.
  const service = spawn(program('WEBKIT_DRIVER_PATH'), [`--port=${port}`], {
    env: { ...process.env, DISPLAY: screen.display },
    stdio: 'ignore',
    detached: true,
  });
  const stop = () => {
    process.off('exit', stop);
    screen.process.kill();
    try {
      process.kill(-service.pid, 'SIGKILL');
    } catch (error) {
      if (error.code !== 'ESRCH') throw error;
    }
  };
  process.on('exit', stop);
  const address = `http://127.0.0.1:${port}`;
  await waitForServer(address, START_MS);
  return {
    visit: async ({ width, height }) => {
      const capabilities = new Capabilities({ browserName: 'MiniBrowser' });
      const driver = await new Builder().usingServer(address).withCapabilities(capabilities).build();
      await driver.manage().window().setRect({ x: 0, y: 0, width, height });
      return new Visit(driver);
    },
    stop,
  };
}

/** Starts Xvfb on the first free display number. */
async function startScreen() {
  const words = ['-displayfd', '3', '-screen', '0', '1600x1000x24', '-nolisten', 'tcp'];
  const process = spawn(program('XVFB_PATH'), words, { stdio: ['ignore', 'ignore', 'ignore', 'pipe'] });
  const [number] = await once(process.stdio[3], 'data');
  return { process, display: `:${String(number).trim()}` };
}

/** A page in a fresh browser. */
class Visit {
  constructor(driver) {
    this.driver = driver;
  }

  /** Sizes the window so that the page, without the toolbar, has this size. */
  async resize({ width, height }) {
    this.toolbar ??= await this.read(() => outerHeight - innerHeight);
    await this.driver.manage().window().setRect({ width, height: height + this.toolbar });
  }

  clickAt({ x, y }) {
    return this.driver.actions().move({ x, y, duration: 0 }).click().perform();
  }

  goTo(address) {
    return this.driver.get(address);
  }

  enterFrame() {
    return this.driver.switchTo().frame(0);
  }

  click(selector) {
    return this.driver.findElement(By.css(selector)).click();
  }

  press(key) {
    const named = { ArrowLeft: Key.ARROW_LEFT, ArrowRight: Key.ARROW_RIGHT, End: Key.END, Escape: Key.ESCAPE, Home: Key.HOME, PageDown: Key.PAGE_DOWN };
    return this.driver.actions().sendKeys(named[key] ?? key).perform();
  }

  choose(selector, value) {
    return new Select(this.driver.findElement(By.css(selector))).selectByValue(value);
  }

  /** Calls the function in the page. */
  read(call, ...parts) {
    return this.driver.executeScript(call, ...parts);
  }

  async picture() {
    return Buffer.from(await this.driver.takeScreenshot(), 'base64');
  }

  end() {
    return this.driver.quit();
  }
}

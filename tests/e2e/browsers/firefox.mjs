// Firefox over WebDriver BiDi.

import puppeteer from 'puppeteer-core';
import { program } from './programs.mjs';

export async function start() {
  const browser = await puppeteer.launch({
    browser: 'firefox',
    executablePath: program('FIREFOX_PATH'),
    headless: true,
  });
  return {
    visit: async (size) => {
      const context = await browser.createBrowserContext();
      const page = await context.newPage();
      await page.setViewport(size);
      return new Visit(context, page);
    },
    stop: () => browser.close(),
  };
}

/** A page in a fresh browser context. */
class Visit {
  constructor(context, page) {
    this.context = context;
    this.page = page;
  }

  goTo(address) {
    return this.page.goto(address);
  }

  click(selector) {
    return this.page.click(selector);
  }

  press(key) {
    return this.page.keyboard.press(key);
  }

  choose(selector, value) {
    return this.page.select(selector, value);
  }

  /** Calls the function in the page. */
  read(call, ...parts) {
    return this.page.evaluate(call, ...parts);
  }

  picture() {
    return this.page.screenshot();
  }

  end() {
    return this.context.close();
  }
}

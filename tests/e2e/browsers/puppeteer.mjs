// Drives a browser with Puppeteer.

import puppeteer from 'puppeteer-core';

export async function launch(options) {
  const browser = await puppeteer.launch({ ...options, headless: true });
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
    this.frame = page;
    // Unlike the reader's own watch, this also covers loading. WebKit's driver has no such event.
    this.errors = [];
    page.on('pageerror', (error) => this.errors.push(error.message));
  }

  resize(size) {
    return this.page.setViewport(size);
  }

  clickAt({ x, y }) {
    return this.page.mouse.click(x, y);
  }

  goTo(address) {
    return this.page.goto(address);
  }

  async enterFrame() {
    this.frame = await (await this.page.$('iframe')).contentFrame();
  }

  click(selector) {
    return this.frame.click(selector);
  }

  press(key) {
    return this.page.keyboard.press(key);
  }

  choose(selector, value) {
    return this.frame.select(selector, value);
  }

  /** Calls the function in the page. */
  read(call, ...parts) {
    return this.frame.evaluate(call, ...parts);
  }

  picture() {
    return this.page.screenshot();
  }

  end() {
    return this.context.close();
  }
}

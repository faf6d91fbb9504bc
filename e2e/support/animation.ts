import type { Locator, Page } from '@playwright/test';
import sharp from 'sharp';

const frameMs = 100;

/** Films the page in real time while `scene` runs, and returns a GIF that repeats. */
export async function animationOf(page: Page, scene: () => Promise<void>): Promise<Buffer> {
  let latest = await page.screenshot();
  const session = await page.context().newCDPSession(page);
  session.on('Page.screencastFrame', ({ data, sessionId }) => {
    latest = Buffer.from(data, 'base64');
    // The last frame can arrive while the session ends.
    session.send('Page.screencastFrameAck', { sessionId }).catch(() => undefined);
  });
  // The noise of a video or of JPEG would change each pixel in each frame, which a GIF cannot compress.
  await session.send('Page.startScreencast', { format: 'png', everyNthFrame: 2 });
  const frames: Buffer[] = [];
  const timer = setInterval(() => frames.push(latest), frameMs);
  try {
    await scene();
  } finally {
    clearInterval(timer);
    await session.detach();
  }
  return sharp(frames, { join: { animated: true }, limitInputPixels: false })
    .gif({ delay: frames.map(() => frameMs), dither: 0, effort: 4, interFrameMaxError: 4 })
    .toBuffer();
}

/** A film has no pointer, so a button is marked before it is clicked. */
export async function clickVisibly(button: Locator): Promise<void> {
  await button.evaluate(async (element) => {
    const mark = { outline: '3px solid #e8590c', outlineOffset: '2px' };
    await element.animate([mark, mark], 800).finished;
  });
  await button.click();
}

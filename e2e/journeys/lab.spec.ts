import { gzipSync } from 'node:zlib';
import { AxeBuilder } from '@axe-core/playwright';
import { expect, type Locator, type Page } from '@playwright/test';
import { pageTest as test } from '../support/page-test.js';
import { board, check, editor, replaceCode, shownAnswer, verdict } from '../support/pages/lab.js';
import { button } from '../support/pages/lessons.js';
import { StaticServer } from '../support/static-server.js';

let server: StaticServer;

test.use({ permissions: ['clipboard-read', 'clipboard-write'] });

test.beforeAll(async () => {
  server = await StaticServer.start('playground');
});

test.afterAll(() => server.stop());

const exercise = (page: Page, name: string) =>
  page.getByRole('navigation', { name: 'Exercises' }).getByRole('link', { name });

/** Copied from release 0.7: the starting code of appendEntries, the six other solutions, and their failing run. */
const linkOf07 =
  '?lab=all#/cluster?work=H4sIAAAAAAAAA51WTW_bOBD9K6wKNBKqqJFT9CDXDoqiKQp099Jie_D6wEhjm6hEuSSdpHX933eGpCTKdnaBPcQRh_P55nHIfXQPSotWRkWeRmVbgY6KfbRWXJq_WgNREa12sjSowXphLFEvZQp-7ECbhO3_loyJFYu9JDOgGvaWkVpW7pQCab6iKEETs1OSrXitYUpWZSu1YULfKgA2cxb3GKK6bRWbzVCyq2v2-zfpsjPbXcSSy0pU3MCnatpl88y5fTJqzfHHx6zbdcZNfJknVsFbdN5J83O7phpsVFrbIl1aN8eKn2QFj2zuFQWtnGZx1uV8cIjRD1Eabbj-Rj0ZwHcSjzzUYKUeelcO4aI0FtTtZgq2tQDtQmcrUaNCHJP0Z8Jmc2a_LJ4fqbVQJf-hajoATjrrDRu-PbVaqbYZwZqzl0zCA_sCJnZZJ5kWvwCBsI41KGIle8UmHg8NQGFCQLzII9KA1nwNI0D2zPzc4p7N-oDAeKWeIMaBf0rTvSvHp7tnwWZh3aWsY2FhGZoybZB8BbtYtXXdPoC6YAcb5zDkgy383A6UsxYWzYuevRfsxQsXm1J3m--2W5DVB2kU9pIU2JNtCEHuot1g_lmWOZjOZImcpD0PNA-DhXCPNs4OgA70rYL77gyk3eqrBQ2cuW2GN57-_9lBVt3hXYRRlzfOyzOEKIh_xoUXLDxAdgzoWpQQX6WjQpCxeZISkL6GpQesBl6Bet82jTAhXqHcZnmEUml3PEgYFinMTblxwQ6eIzbHFY66uAbDJEopwRrk2mzYJcunKJuHrlBwednzlwAibORywOMUV8zICLlzwboEy3ZLjZoFWfVTwYrs-bZfNOdkMh1COtsuzXnowsvwYPfNkMMx8ZKwHgdyR9dTmMc7_8rLsCPpEUufIuZwUfyJ82p2TAlv5ssKLL7L9oHa9Qc3m6wRMh4H9w5HQ9Gp8kdH6RE9rLfEY7Gl-1qPQPCiszQbOj3MLEu4McnOjboTA5vBIaUnQyVKSmEnNV8BZqV2kt4N4WOiglLQAsfIInhQ9JfbMNWPx87RqTrp_wDCElXbNUVY5MvU_6Hwjij3Ba-UqHjzOo2a9h5sGkY0oJicoAs5mctr-n8979f583M7G-DK3AE3ztD7yPHzQQkc4YM7Zx44tG7ywV3u15Pn133Ia6qCS4312UImV-niKs3TyZIqUVALflfDLV6iUUF3zeHwDzV1dke1CQAA';

function linkTo(work: object): string {
  const packed = gzipSync(JSON.stringify({ version: 1, ...work })).toString('base64url');
  return `${server.url}?lab=persist#/cluster?work=${packed}`;
}

async function expectAccessible(page: Page): Promise<void> {
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
    const { violations } = await new AxeBuilder({ page }).setLegacyMode(true).analyze();
    expect(
      violations.map(({ id, nodes }) => [
        id,
        nodes.map(({ html, failureSummary }) => [html, failureSummary]),
      ]),
    ).toEqual([]);
  }
}

async function tabTo(page: Page, target: Locator): Promise<void> {
  await expect(async () => {
    await page.keyboard.press('Tab');
    expect(await target.evaluate((element) => element === document.activeElement)).toBe(true);
  }).toPass({ intervals: [0] });
}

test('a student sees the starting answer fail, takes the hints, passes, and keeps the code', async ({
  page,
}) => {
  await page.goto(`${server.url}?lesson`);
  await page
    .getByRole('region', { name: 'Lab' })
    .getByRole('link', { name: 'Open the lab' })
    .click();
  await check(page);
  await expect(page).toHaveTitle('Grant a vote · Lab · Quorate');
  await expect(verdict(page)).toContainText(/Unsafe\s+[\d,]+ runs? w\w+ tried/);
  await button(page, 'Harmful call').click();
  await expect(board(page)).toContainText('grantVote');
  await check(page);
  await expect(verdict(page)).toContainText('An earlier failing run still fails.');
  const answer = await shownAnswer(page);
  await expectAccessible(page);

  const opened = page.waitForEvent('popup');
  await page.getByRole('link', { name: 'isUpToDate' }).click();
  await expect((await opened).locator(':target')).toContainText('lastTerm > this.lastTerm');

  await check(page, answer);
  await expect(verdict(page)).toContainText(/Agrees with figure 2[^]*That is not a proof/);
  await expect(board(page)).toBeHidden();
  await page.reload();
  await expect(editor(page)).toContainText('request.lastLogTerm > last.term');
  await expect(exercise(page, 'grantVote')).toContainText('✓');

  await exercise(page, 'all eight').click();
  await page.getByRole('group').getByText('grantVote').first().click();
  await expect(editor(page)).toContainText('request.lastLogTerm > last.term');
  await check(page);
  await expect(verdict(page)).toContainText('Unsafe');
  await page.goBack();
  await button(page, 'Reset code').click();
  await expect(editor(page)).not.toContainText('lastLogTerm');
  await button(page, 'Undo reset').click();
  await expect(editor(page)).toContainText('lastLogTerm');
});

test('matchIndex loses a write with its starting code, then with a reply of an old term, and then agrees', async ({
  page,
}) => {
  await page.goto(`${server.url}?lab=matchIndex`);
  await check(page);
  await expect(page.getByTestId('cause')).toContainText('up to index 2, where the request ends');
  const withoutTerms = `const matchIndex = (node, request, reply) =>
    reply.success ? request.prevLogIndex + request.entries.length : node.matchIndex`;
  await check(page, withoutTerms);
  await expect(page.getByTestId('cause')).toContainText('The reply belongs to term 4');
  await board(page).getByRole('button', { name: 'End' }).click();
  await expect(page.getByTestId('damage')).toContainText('“red” is lost');
  await check(page, 'const matchIndex = (node, request) => request.prevLogIndex.no.field');
  await expect(verdict(page).getByTestId('call')).toContainText(
    /node\.nextIndex[^]*request\.term[^]*reply\.term/,
  );
  await check(page, withoutTerms.replace('success', 'success && reply.term === node.currentTerm'));
  await expect(verdict(page)).toContainText('Agrees with figure 2');
});

test('the board steps through a run, marks the harmful call, and names the damage', async ({
  page,
}) => {
  await page.goto(`${server.url}?lab=persist`);
  await check(page);
  const story = board(page).getByRole('status');
  await expect(story).toContainText(/The bug: [^]*or it can vote twice in that term\./);
  await board(page).getByRole('slider', { name: 'Step' }).fill('0');
  await button(page, 'Next step').click();
  await expect(story).toContainText('Step 1 of');
  await page.keyboard.press('ArrowRight');
  await expect(story).toContainText('Step 2 of');
  await button(page, 'Previous step').click();
  await expect(story).toContainText('Step 1 of');
  await button(page, 'Harmful call').click();
  await expect(page.getByTestId('call')).toContainText(
    /persist\s+harmful[^]*after the restart[^]*figure 2/,
  );
  await expect(verdict(page)).toContainText('Click Play to see what follows.');
  await expect(page.getByTestId('damage')).toBeHidden();
  await board(page).getByRole('button', { name: 'End' }).click();
  await expect(page.getByTestId('damage')).toContainText(/Term \d+ has two leaders/);
  await button(page, 'Play').click();
  await expect(story).toContainText(/Step \d of/);
  await expect(page.getByTestId('damage')).toBeHidden();

  await check(page, 'const persist = () => { throw Error("No disk.") }');
  await expect(board(page).getByTestId('call')).toContainText(/persist\s+fails/);
  await expect(page.getByTestId('damage')).toContainText('No disk.');
});

test('a differing answer replaces the tick of 0.5 with its own mark, and offers a longer search', async ({
  page,
}) => {
  await page.addInitScript(() => {
    if (window !== top) return;
    localStorage.setItem('quorate.lesson.lab.persist', 'finished');
    localStorage.setItem(
      'quorate.lab.code.persist',
      'const persist = (n) => ({ ...n, commitIndex: 0, log: n.log.slice(0, 1000) })',
    );
  });
  await page.goto(`${server.url}?lab=persist`);
  await expect(exercise(page, 'persist')).toContainText('✓');
  await check(page);
  await expect(exercise(page, 'persist')).toHaveText(/persist\s+≠/);
  await expect(verdict(page).getByTestId('call')).toContainText(/…[^]*index 999/);
  await expect(verdict(page)).toContainText('a leader counts them as stored.');
  await expectAccessible(page);
  await button(page, 'Search longer with a new seed').click();
  await expect(page.getByText(/([5-9]|\d\d),\d+ runs…|40,000 runs/)).toBeVisible();
  await page.reload();
  await expect(exercise(page, 'persist')).toContainText('≠');
});

test('the answers and verdicts that 0.7 has stored stay, and matchIndex begins unsolved', async ({
  page,
}) => {
  await page.addInitScript(() => {
    if (window !== top) return;
    localStorage.setItem('quorate.lab.code.leaderCommit', '// mine');
    localStorage.setItem('quorate.lab.verdict.leaderCommit', 'agrees');
    localStorage.setItem('quorate.lab.verdict.all', 'agrees');
  });
  await page.goto(`${server.url}?lab=leaderCommit`);
  await expect(editor(page)).toHaveText('// mine');
  await expect(exercise(page, 'finished')).toHaveText([/leaderCommit/, /all eight/]);
});

test('the first counterexample draws the overwritten entry, and names the violated property', async ({
  page,
}) => {
  await page.goto(`${server.url}?lab=grantVote`);
  await check(page);
  await board(page).getByRole('button', { name: 'End' }).click();
  await expect.soft(page.getByText('The starting code contains at least one bug.')).toBeVisible();
  await expect
    .soft(page.getByTestId('damage'))
    .toContainText(/“red” is lost[^]*Leader Completeness/);
  await expect(page.getByTestId('deleted')).toContainText(/n2 deleted[^]*red/);
  await expectAccessible(page);
});

test('the harmful step names and highlights the field that differs', async ({ page }) => {
  await page.goto(`${server.url}?lab=seeTerm`);
  await check(page);
  await button(page, 'Harmful call').click();
  await expect(page.getByTestId('cause')).toContainText(
    'votedFor = null, but figure 2 of the Raft paper gives votedFor = "n1"',
  );
  await expect(page.getByTestId('call').locator('dt mark')).toHaveText(['votedFor', 'votedFor']);
  await expectAccessible(page);
});

test('console output appears as bounded text on the card of its call, and nowhere else', async ({
  page,
}) => {
  let printed = 0;
  page.on('console', (message) => (printed += Number(message.text().includes('<b>'))));
  await page.goto(`${server.url}?lab=hasWon`);
  await check(
    page,
    'function hasWon(_, { replies }) { console.log("<b>", replies[0].from, "x".repeat(2000)); return true }',
  );
  await button(page, 'Harmful call').click();
  await expect(page.getByTestId('call')).toContainText(/console: <b> n4 x{993}…/);
  expect(printed).toBe(0);
});

test('a type annotation gets the advice to write plain JavaScript', async ({ page }) => {
  await page.goto(`${server.url}?lab=persist`);
  await check(page, 'function persist(node: Server) { return node }');
  await expect(verdict(page)).toContainText(/line 1: SyntaxError.*plain JavaScript/);
});

test('a lesson and a puzzle link to their exercise', async ({ page }) => {
  for (const [query, name] of [
    ['lesson=cut-off&step=99', 'seeTerm'],
    ['puzzle=figure-8', 'leaderCommit'],
  ] as const) {
    await page.goto(`${server.url}?${query}`);
    await page.getByRole('link', { name: `Lab: ${name}` }).click();
    await expect(editor(page)).toContainText(name);
  }
});

test('the lessons, the puzzles and the lab fit a small laptop without scrolling', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  await page.goto(`${server.url}?lesson`);
  await expect(page.getByRole('region', { name: 'Lab' })).toBeVisible();
  await expect(page.getByText('Each takes about two minutes')).toBeVisible();
  const main = page.getByRole('main');
  await expect.poll(() => main.evaluate((box) => box.scrollHeight - box.clientHeight)).toBe(0);
});

test('the keyboard alone completes a field, leaves the editor and checks', async ({ page }) => {
  await page.goto(`${server.url}?lab=persist`);
  await expect(page.getByRole('heading', { name: 'Survive a crash' })).toBeFocused();
  await tabTo(page, editor(page));
  // The list of completions ignores Enter while it is being updated.
  await expect(async () => {
    await page.keyboard.press('ControlOrMeta+a');
    await page.keyboard.press('Delete');
    await page.keyboard.type('const persist = (node) => ({ ...node, votedFor: node.vo');
    await expect(page.getByRole('option', { name: 'votedFor' })).toBeVisible();
    await expect(page.getByText('The node that got its vote')).toHaveCount(2);
    await page.keyboard.press('Enter');
    expect(await editor(page).innerText()).toContain('node.votedFor');
  }).toPass();
  await page.keyboard.press('ControlOrMeta+Enter');
  await expect(verdict(page)).toContainText('Differs from figure 2');
  await expect(editor(page)).toBeFocused();
  await tabTo(page, button(page, 'Reset code'));
  await page.keyboard.press('Enter');
  await page.keyboard.press('Shift+Tab');
  await page.keyboard.press('Enter');
  await expect(verdict(page)).toContainText('Unsafe');
  await expect(verdict(page)).toBeFocused();
  await tabTo(page, button(page, 'Hint 1 of 2'));
  await page.keyboard.press('Enter');
  await expect(page.getByText('Which promises has the node made')).toBeVisible();
  await tabTo(page, button(page, 'Harmful call'));
  await page.keyboard.press('Enter');
  await expect(board(page)).toContainText('votedFor');
});

test('each kind of broken code gets a message that names its cause, and its line', async ({
  page,
}) => {
  await page.goto(`${server.url}?lab=grantVote`);
  const withLine3 = (line: string) => `function grantVote(node) {\n  let a = 1;\n  ${line}\n}`;
  for (const [code, message] of [
    [withLine3('return node.lgo.length;'), /line 3: TypeError[^]*currentTerm/],
    [withLine3('let a = 2;'), /line 3: SyntaxError/],
    [withLine3('while (true) a++;'), /line 3: .*This loop does not seem to end/],
    [withLine3('return grantVote(node);'), /line \d: RangeError/],
    [withLine3(''), /In grantVote: .*return/],
    [withLine3('throw null;'), /In grantVote: .*null/],
    ['function vote() { return true; }', /no function named grantVote/],
    [withLine3('return 1 ≥ 0;'), /line 3: .*≥ \(U\+2265\)/],
    [withLine3('return node.votedFor === “n1”;'), /line 3: .*curly quotes/],
  ] as const) {
    await check(page, code);
    await expect(verdict(page)).toContainText(message);
  }
  await check(page, withLine3('return 1 +* 2;'));
  await expect(page.locator('.cm-lintRange-error, .cm-lintPoint-error')).not.toHaveCount(0);
  await expectAccessible(page);
  await check(page, '\uFEFFconst grantVote = () => false');
  await expect(verdict(page)).toContainText('Makes no progress');
});

test('an editor follows what another tab saves, unless it shows a link', async ({ page }) => {
  const [other, linked] = [await page.context().newPage(), await page.context().newPage()];
  await linked.goto(linkTo({ codes: { persist: '// theirs' } }));
  for (const tab of [page, other]) await tab.goto(`${server.url}?lab=persist`);
  for (const tab of [page, linked]) await expect(editor(tab)).toBeVisible();
  await replaceCode(editor(other), '');
  await editor(other).pressSequentially('// work in the other tab');
  await expect(editor(page)).toHaveText('// work in the other tab');
  await editor(page).press('End');
  await editor(page).press('!');
  await expect(editor(other)).toHaveText('// work in the other tab!');
  await expect(editor(linked)).toHaveText('// theirs');
  for (const tab of [other, linked]) await tab.close();
});

test('code that lacks a closing bracket gets a message that says so', async ({ page }) => {
  await page.goto(`${server.url}?lab=hasWon`);
  for (const end of ['{\n  return true;', '{ return true }\nMath.max(1,', '{ return `yes }']) {
    await check(page, `function hasWon() ${end}`);
    await expect(verdict(page)).toContainText('The code ends too early.');
  }
});

test('a misspelt field is named beside the verdict', async ({ page }) => {
  await page.goto(`${server.url}?lab=hasWon`);
  await check(page, 'const hasWon = (node, { replies }) => replies.length > node.server / 2');
  await expect(verdict(page)).toContainText('hasWon reads the unknown field “server”.');
  await exercise(page, 'persist').click();
  await check(page, 'const persist = (n) => ({ log: n.log, votedfor: n.votedFor })');
  await expect(verdict(page)).toContainText('persist returns the unknown field “votedfor”.');
});

test('a variable outside the function gets a warning beside the verdict', async ({ page }) => {
  await page.goto(`${server.url}?lab=persist`);
  await check(page, 'let calls = 0;\nconst persist = () => ({})');
  await expect(verdict(page)).toContainText('All nodes and all runs share');
  await check(page, 'const persist = () => { let saved = {}; return saved }');
  await expect(verdict(page)).not.toContainText('All nodes and all runs share');
});

test('a checker that cannot be loaded is not blamed on the code', async ({ page }) => {
  await page.goto(`${server.url}?lab=persist`);
  await page.route('**/worker*', (route) =>
    route.request().resourceType() === 'fetch' ? route.abort() : route.continue(),
  );
  await check(page);
  await expect(verdict(page)).toContainText(/The check could not start\s+The checker could not be/);
});

test('on a small phone, Harmful call brings the call onto the screen', async ({ page }) => {
  await page.setViewportSize({ width: 375, height: 667 });
  await page.goto(`${server.url}?lab=persist`);
  await check(page);
  await button(page, 'Harmful call').evaluate((one) => one.scrollIntoView({ block: 'end' }));
  await button(page, 'Harmful call').click();
  await expect(page.getByTestId('call')).toBeInViewport({ ratio: 0.99 });
});

test('a link shows its code and its run, and leaves the visitor’s own code alone', async ({
  page,
}) => {
  await page.goto(`${server.url}?lab=persist`);
  await check(page, 'const persist = ({ log }) => ({ log }) // <b>theirs</b>');
  await button(page, 'Copy link').click();
  await expect(page.getByText('The link is copied.')).toBeVisible();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  await replaceCode(editor(page), '// mine');
  await page.goto(link);
  await page.reload();
  await expect(editor(page)).toContainText('// <b>theirs</b>');
  await expect(page.getByText('The link says: “Unsafe”.')).toBeVisible();
  await button(page, 'Harmful call').click();
  await expect(board(page)).toContainText('persist');
  await replaceCode(editor(page), '// changed');
  await button(page, 'Show my own code').click();
  await expect(editor(page)).toHaveText('// mine');
  await page.goBack();
  await expect(editor(page)).toHaveText('// changed');
  await page.goto(link);
  await expect(editor(page)).toContainText('theirs');
});

test('edits to the code of a link survive a reload, another exercise and another link', async ({
  page,
}) => {
  await page.goto(linkTo({ codes: { persist: '// first' } }));
  await check(page, 'const persist = ({ log }) => ({ log }) // edited');
  await page.reload();
  await expect(editor(page)).toContainText('// edited');
  const copy = page.url();
  await exercise(page, 'hasWon').click();
  await expect(editor(page)).toContainText('hasWon');
  await page.goBack();
  await expect(editor(page)).toContainText('// edited');

  await page.goto(linkTo({ codes: { persist: '// second' } }));
  await expect(editor(page)).toHaveText('// second');
  await replaceCode(editor(page), '// also edited');
  await page.goto(copy);
  await expect(editor(page)).toContainText('// edited');
  await page.goto(`${server.url}?lab=persist&copy=unknown`);
  await expect(page.getByRole('alert')).toContainText('another browser');
});

test('a link offers each copy that its edits have made, and no other link does', async ({
  page,
}) => {
  const link = linkTo({ codes: { persist: '// original' } });
  const offers = page.getByRole('button', { name: 'Show my edits' });
  async function open(address: string, code: string): Promise<void> {
    await page.goto('about:blank');
    await page.goto(address);
    await expect(editor(page)).toHaveText(code);
  }
  await open(link, '// original');
  await expect(offers).toHaveCount(0);
  await replaceCode(editor(page), '// first');
  await replaceCode(editor(page), '// first edit');

  await open(link, '// original');
  await button(page, 'Show my edits').click();
  await expect(editor(page)).toHaveText('// first edit');
  await page.goBack();
  await expect(editor(page)).toHaveText('// original');
  await replaceCode(editor(page), '// second edit');

  for (const [at, code] of ['// first edit', '// second edit'].entries()) {
    await open(link, '// original');
    await expect(offers).toHaveCount(2);
    await offers.nth(at).click();
    await expect(editor(page)).toHaveText(code);
  }
  await open(linkTo({ codes: { persist: '// another' } }), '// another');
  await expect(offers).toHaveCount(0);
});

test('a link of 0.7 to the last exercise replays its run, and gets the solution of matchIndex', async ({
  page,
}) => {
  const codeOf = (name: string) => page.getByRole('textbox', { name: `Code of ${name}` });
  await page.goto(`${server.url}${linkOf07}`);
  await expect(page.getByText('The link says: “Unsafe”.')).toBeVisible();
  await expect(codeOf('matchIndex')).toContainText('the lab’s solution');
  await expect(page.getByTestId('cause')).toContainText('On n3, appendEntries returns');
  await board(page).getByRole('button', { name: 'End' }).click();
  await expect(page.getByTestId('damage')).toContainText('“red” is lost');
  await check(page);
  await expect(verdict(page)).toContainText('An earlier failing run still fails.');

  await replaceCode(
    codeOf('appendEntries'),
    `function appendEntries({ currentTerm, log }, request) {
    const { term, prevLogIndex, prevLogTerm, entries } = request;
    if (term < currentTerm || log[prevLogIndex]?.term !== prevLogTerm) return false;
    if (entries.every((entry) => log[entry.index]?.term === entry.term)) return log;
    return log.slice(0, prevLogIndex + 1).concat(entries);
  }`,
  );
  await check(page);
  await expect(verdict(page)).toContainText('Agrees with figure 2');
});

test('a link’s code runs only after a click, and its verdict is only a claim', async ({ page }) => {
  let frames = 0;
  page.on('frameattached', () => frames++);
  await page.goto(linkTo({ verdict: 'agrees', codes: { persist: 'throw Error("It has run.")' } }));
  await expect(page.getByRole('heading', { name: 'Not checked on this page' })).toBeVisible();
  await expectAccessible(page);
  await expect(verdict(page)).toBeHidden();
  await expect(exercise(page, 'persist')).not.toContainText('✓');
  expect(frames).toBe(0);
  await check(page);
  await expect(verdict(page)).toContainText('line 1: Error: It has run.');
  expect(frames).toBe(1);
});

test('a damaged, huge or later link gets a message', async ({ page }) => {
  for (const [link, message] of [
    [linkTo({ codes: { persist: '// cut off' } }).slice(0, -6), 'incomplete or corrupt'],
    [linkTo({ codes: { persist: ' '.repeat(20_000_000) } }), 'size limit'],
    [linkTo({ codes: {} }), 'incomplete or corrupt'],
    [linkTo({ codes: {} }).replace('persist', 'matchIndex'), 'incomplete or corrupt'],
    [linkTo({ version: 2 }), 'later version'],
    [`${server.url}?lab=vote`, 'There is no exercise “vote”.'],
  ] as const) {
    await page.goto(link);
    await expect(page.getByRole('alert')).toContainText(message);
    await expect(editor(page)).toContainText('function');
  }
});

for (const [state, script] of Object.entries({
  forbidden: `Object.defineProperty(window, 'localStorage', { get() { throw new Error('denied'); } })`,
  full: `Storage.prototype.setItem = () => { throw new DOMException('', 'QuotaExceededError'); }`,
})) {
  test(`with storage that is ${state}, the lab says so and keeps the code while it is open`, async ({
    page,
  }) => {
    await page.addInitScript(script);
    await page.goto(`${server.url}?lab=persist`);
    await check(page, 'const persist = () => ({})');
    await expect(verdict(page)).toContainText('Unsafe');
    await expect(page.getByText('This browser does not store your code.')).toBeVisible();
    await exercise(page, 'hasWon').click();
    await expect(editor(page)).toContainText('hasWon');
    await exercise(page, 'persist').click();
    await expect(editor(page)).toHaveText('const persist = () => ({})');
  });
}

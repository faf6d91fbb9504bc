import { ownClusterTest as test } from '../support/test.js';
import { firefox } from '../support/webdriver/firefox.js';
import { Tab } from '../support/webdriver/tab.js';
import { webkit } from '../support/webdriver/webkit.js';

const ends: (() => Promise<unknown>)[] = [];

test.afterEach(async () => {
  for (const end of ends.splice(0).reverse()) await end();
});

for (const [name, launch] of Object.entries({ WebKit: webkit, Firefox: firefox })) {
  test(`in ${name}, a visitor writes, joins, kills, replays, restarts and takes a lesson, without an error`, async ({
    cluster,
  }) => {
    const tab = new Tab(await launch((end) => ends.push(end)));
    await tab.open(cluster.url);
    await tab.expectText(/Healthy/);

    await tab.click(/^Key$/);
    await tab.type('colour');
    await tab.click(/^Value$/);
    await tab.type('blue');
    await tab.click(/^Write$/);
    await cluster.until('the write', async () => (await cluster.get('n1', 'colour')) === 'blue');

    await tab.click(/^Join a node/);
    await tab.click(/^Join$/);
    await tab.expectText(/4 of 4/);
    // The page cannot replay the election of a node that has not reported to it yet.
    await tab.expectText(/(commit \d.*){4}/s);

    await cluster.node('n4');
    const leader = await cluster.until('a leader', () => cluster.leader());
    await tab.click(new RegExp(`^${leader}, `));
    await tab.click(new RegExp(`^Kill ${leader}`));
    await tab.expectText(/3 of 4/);
    await tab.click(/^Replay the election$/);
    await tab.expectText(/are a majority/);

    await tab.click(/Back to live/);
    await tab.click(new RegExp(`^Start ${leader}`));
    await tab.expectText(/4 of 4/);

    await tab.open(`${cluster.url}/playground/?lesson=elect-a-leader`);
    for (const step of [0, 1, 2, 3, 4]) await tab.click(/./, `[data-stop="${step}"] button`);
    await tab.expectText(/a term never has two leaders/);
  });
}

import { expect, type Locator, type Page } from '@playwright/test';

/** The screens that the Cluster page is made for. */
export const screens = {
  desktop: { width: 1440, height: 900 },
  laptop: { width: 1024, height: 768 },
  low: { width: 1366, height: 640 },
  phone: { width: 390, height: 844 },
};

/** Operates the Cluster page. */
export class ClusterPage {
  readonly ring: Locator;
  readonly logs: Locator;
  /** The line of a partition. */
  readonly divider: Locator;
  /** The preview of a fault that is not applied yet. */
  readonly plan: Locator;
  /** The faults in force, above every page. */
  readonly faults: Locator;

  constructor(private readonly page: Page) {
    this.ring = page.getByTestId('ring');
    this.logs = page.getByTestId('logs');
    this.divider = page.getByTestId('divider');
    this.plan = page.getByTestId('plan');
    this.faults = page.getByTestId('fault-strip');
  }

  /** A node in the ring. */
  node(id: string): Locator {
    return this.ring.getByRole('button', { name: new RegExp(`^${id}, `) });
  }

  /** Role, term and commit index beside a node in the ring. */
  caption(id: string): Locator {
    return this.node(id).locator('+ [data-caption]');
  }

  button(name: string | RegExp): Locator {
    return this.page.getByRole('button', { name, exact: true });
  }

  /** A message on the stopped ring. Only the keyboard reaches this button. */
  message(name: RegExp): Locator {
    return this.ring.getByRole('button', { name });
  }

  /** Waits until the nodes have stopped moving. They move whenever the ring's height changes. */
  async settled(): Promise<void> {
    await this.node('n3').hover({ trial: true });
    await this.page.mouse.move(0, 0);
  }

  /**
   * Waits until these nodes report to the page, which cannot replay an election that one of them began earlier. A role
   * is no proof of that, because the page also takes it from the leader's report.
   */
  async expectReports(...ids: string[]): Promise<void> {
    for (const id of ids) await expect(this.caption(id)).toContainText(/commit \d/);
  }

  async addNode(id: string): Promise<void> {
    await this.button('Join a node').click();
    await this.button('Join').press('Enter');
    await expect(this.node(id)).toHaveAccessibleName(/Follower/);
  }

  /** Submits the peer address of a running node. The dialog stays open if the join fails. */
  async joinAt(address: string): Promise<void> {
    const dialog = this.page.getByRole('dialog', { name: 'Join a node' });
    if (await dialog.isHidden()) await this.button('Join a node').click();
    await dialog.getByRole('radio', { name: 'Join a running node' }).check();
    await dialog.getByRole('textbox', { name: 'Peer address' }).fill(address);
    await this.button('Join').click();
  }

  /** Separates the leader with the largest minority. */
  async split(): Promise<void> {
    await this.button('Partition').click();
    await this.button(/^Apply: /).click();
    await expect(this.faults).toContainText('Injected partition');
  }

  async healAll(): Promise<void> {
    await this.button('Heal all').click();
    await expect(this.faults).toHaveCount(0);
  }
}

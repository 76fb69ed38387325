// Drives WebKit, the engine of Safari, through WebDriver (https://www.w3.org/TR/webdriver2/). It needs Debian's
// webkit2gtk-driver, xvfb and xauth. Things are found by their text, and every step waits until it can be done.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { errorMessageOf } from '#kernel';
import { temporaryDirectory } from './temporary.ts';
import { until } from './until.ts';
import { findFreePort } from './free-port.ts';

const PROGRAMS = ['WebKitWebDriver', 'xvfb-run', 'xauth'];
export const hasWebKit = PROGRAMS.every((program) => !spawnSync(program, ['--help']).error);

/** The key under which WebDriver returns an element's id. */
const ELEMENT = 'element-6066-11e4-a52e-4f735466cecf';

/** Runs in the page. `found` is the first visible element of a selector whose text or label starts with some words. */
const FIND = `const [selector, words] = arguments;
  const nameOf = (one) => (one.labels?.[0] ?? one).innerText.replace(/\\s+/g, ' ').trim();
  const isShown = (one) => (one.closest('select') ?? one).getClientRects().length > 0;
  const found = [...document.querySelectorAll(selector)].find((one) => isShown(one) && nameOf(one).startsWith(words));
  if (!found || document.readyState !== 'complete') return null;
  found.scrollIntoView({ block: 'center', behavior: 'instant' });`;

/**
 * Finds and clicks in one step, unless something covers the element. WebDriver's own click takes several, and is lost
 * without an error if a script replaces the element in between.
 */
const CLICK = `${FIND}
  const { x, y, width, height } = found.getClientRects()[0];
  if (!found.contains(document.elementFromPoint(x + width / 2, y + height / 2))) return null;
  found.click();
  return true;`;

async function send<T>(method: string, url: string, body?: object): Promise<T> {
  const response = await fetch(url, { method, ...(body && { body: JSON.stringify(body) }) });
  const { value } = (await response.json()) as { value: T };
  if (!response.ok) throw new Error(`WebDriver: ${JSON.stringify(value)}`);
  return value;
}

interface Driver {
  readonly url: string;
  /** What the driver and the browser have printed. */
  output(): string;
  stop(): Promise<void>;
}

/** Starts the driver on a screen of its own, with an empty home directory. */
async function startDriver(): Promise<Driver> {
  const home = temporaryDirectory();
  const port = await findFreePort();
  const env = { PATH: process.env['PATH'], HOME: home.path, TMPDIR: home.path, LANG: 'C.UTF-8' };
  // The driver and its screen end when their input closes, so also if this process is interrupted.
  const script = `WebKitWebDriver --port=${port} & read _; kill $!`;
  const driver = spawn('xvfb-run', ['-a', 'sh', '-c', script], { env, detached: true });
  let output = '';
  for (const stream of [driver.stdout, driver.stderr]) stream.on('data', (text) => (output += text));
  const ended = once(driver, 'close');
  const stop = async () => {
    driver.stdin.end();
    await ended;
    home.remove();
  };
  return { url: `http://127.0.0.1:${port}`, output: () => output, stop };
}

export class WebKit {
  private constructor(
    private readonly driver: Driver,
    private readonly session: string,
  ) {}

  static async open(): Promise<WebKit> {
    const driver = await startDriver();
    try {
      await until(() => fetch(`${driver.url}/status`).then(Boolean, () => false), 'WebKitWebDriver listens');
      const { sessionId } = await send<{ sessionId: string }>('POST', `${driver.url}/session`, { capabilities: {} });
      return new WebKit(driver, `${driver.url}/session/${sessionId}`);
    } catch (cause) {
      await driver.stop();
      throw new Error(`WebKit did not start: ${driver.output()}`, { cause });
    }
  }

  close(): Promise<void> {
    return send<void>('DELETE', this.session).finally(() => this.driver.stop());
  }

  goto(url: string): Promise<void> {
    return this.post('/url', { url });
  }

  /** Clicks a link, a button or a choice. */
  click(words: string, selector = 'a, button, summary, label'): Promise<void> {
    return this.retry(`"${words}" can be clicked`, async () => (await this.run(CLICK, selector, words)) === true);
  }

  select(option: string): Promise<void> {
    return this.actOn('option', option, (element) => this.post(`${element}/click`));
  }

  fill(label: string, text: string): Promise<void> {
    return this.actOn('input, textarea', label, async (element) => {
      await this.post(`${element}/clear`);
      await this.post(`${element}/value`, { text });
    });
  }

  sees(words: string): Promise<void> {
    return this.retry(`the page says "${words}"`, async () => (await this.text()).includes(words));
  }

  /** Waits until the page has an element, such as one that its script adds. */
  has(selector: string): Promise<void> {
    return this.retry(selector, () => this.run('return document.querySelector(arguments[0]) !== null', selector));
  }

  private async text(): Promise<string> {
    return (await this.run<string>('return document.body.innerText')).replace(/\s+/g, ' ');
  }

  private actOn(selector: string, words: string, act: (element: string) => Promise<void>): Promise<void> {
    return this.retry(`"${words}" can be used`, async () => {
      const found = await this.run<Record<string, string> | null>(`${FIND} return found;`, selector, words);
      if (found) await act(`/element/${found[ELEMENT]}`);
      return found !== null;
    });
  }

  /** Tries a step until it works, unless the browser is gone. A timeout says what the page shows instead. */
  private async retry(what: string, step: () => Promise<boolean>): Promise<void> {
    let failure = '';
    const succeeds = () =>
      step().catch((error: unknown) => {
        // Any step can fail while one page gives way to the next.
        failure = errorMessageOf(error);
        if (failure.includes('invalid session id')) throw error;
        return false;
      });
    await until(succeeds, what).catch(async (error: unknown) => {
      const page = await this.text().catch(errorMessageOf);
      throw new Error([errorMessageOf(error), failure, `Page: ${page}`, `Driver: ${this.driver.output()}`].join('\n'));
    });
  }

  private run<T>(script: string, ...args: readonly string[]): Promise<T> {
    return this.post('/execute/sync', { script, args });
  }

  private post<T = void>(path: string, body: object = {}): Promise<T> {
    return send('POST', this.session + path, body);
  }
}

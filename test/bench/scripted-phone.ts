// A phone that runs the script which the service sends it. Only the browser around that script is imitated.
import { Agent, request, type ClientRequest, type IncomingMessage } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { compileFunction } from 'node:vm';
import { brotliDecompressSync } from 'node:zlib';

interface Answer {
  /** 0 if there was none. */
  readonly status: number;
  readonly location?: string | undefined;
  readonly html: string;
}

type Headers = Record<string, string>;

/** The scripts that ask the service for something. The others only count down, or share a link. */
const SCRIPT = /<script type="module" src="([^"]*\/(?:live|screen)\.island\.js)"/;

const sources = new Map<string, Promise<string>>();
const compiled = new Map<string, ReturnType<typeof compileFunction>>();

/** As much of a document as the scripts read. Patching one of its live parts shows the whole new page. */
function toDocument(html: string, onPatched: (html: string) => void) {
  const attributes = /<body([^>]*)>/.exec(html)?.[1] ?? '';
  const dataset = Object.fromEntries(
    [...attributes.matchAll(/data-(\w+)(?:="([^"]*)")?/g)].map(([, name, value = '']) => [name, value]),
  );
  const part = {
    html,
    querySelector: () => null,
    querySelectorAll: () => [],
    isEqualNode: (fresh: { readonly html: string }) => (onPatched(fresh.html), true),
  };
  const found: Record<string, object> = {
    script: { getAttribute: () => /<script[^>]* src="([^"]*)"/.exec(html)?.[1] },
    '.lost-service': {},
  };
  return {
    hidden: false,
    body: { dataset, append() {} },
    documentElement: { classList: { contains: () => false } },
    querySelector: (selector: string) => found[selector] ?? null,
    querySelectorAll: () => (html.match(/data-live="in-place"/g) ?? []).map(() => part),
    getElementById: () => null,
    createElement: () => ({ addEventListener() {} }),
    addEventListener() {},
  };
}

export class ScriptedPhone {
  /** What the screen shows. */
  html = '';
  /** How many pages its script has asked for. */
  refreshes = 0;
  private readonly port: number;
  private readonly cookie: string;
  private readonly runsScripts: boolean;
  private readonly agent = new Agent({ keepAlive: true, maxSockets: 6 });
  private readonly watchers = new Set<() => void>();
  /** Ends the timers and connections of the page that is open. */
  private page = new AbortController();

  constructor(port: number, cookie: string, runsScripts: boolean) {
    this.port = port;
    this.cookie = cookie;
    this.runsScripts = runsScripts;
  }

  async open(path: string): Promise<void> {
    const { status, html } = await this.read(this.send('GET', path));
    if (status !== 200) throw new Error(`${path} was answered ${status}`);
    this.page.abort();
    this.page = new AbortController();
    this.show(html);
    if (this.runsScripts) await this.runScript(path, this.page.signal);
  }

  /** Sends the form that is on the screen with its hidden fields, and opens the page that it leads to. */
  async submit(action: string, typed: Headers = {}): Promise<void> {
    const form = this.html.split(`action="${action}"`)[1]?.split('</form>')[0] ?? '';
    const hidden = [...form.matchAll(/type="hidden" name="([^"]*)" value="([^"]*)"/g)];
    const fields = new URLSearchParams({ ...Object.fromEntries(hidden.map((one) => one.slice(1))), ...typed });
    const headers = { 'content-type': 'application/x-www-form-urlencoded', 'sec-fetch-site': 'same-origin' };
    const { status, location } = await this.read(this.send('POST', action, headers, String(fields)));
    if (!location) throw new Error(`${action} was answered ${status}`);
    await this.open(location.replace(/#.*/, ''));
  }

  /** Resolves when the screen shows this text, with the time by `performance.now()`. */
  shows(text: string): Promise<number> {
    return new Promise((resolve) => {
      const look = (): void => {
        if (!this.html.includes(text)) return;
        this.watchers.delete(look);
        resolve(performance.now());
      };
      this.watchers.add(look);
      look();
    });
  }

  close(): void {
    this.page.abort();
    this.agent.destroy();
  }

  private show(html: string): void {
    this.html = html;
    for (const look of this.watchers) look();
  }

  private send(method: string, path: string, more: Headers = {}, body?: string): ClientRequest {
    const headers = { accept: 'text/html', 'accept-encoding': 'br', cookie: this.cookie, ...more };
    return request({ host: '127.0.0.1', port: this.port, agent: this.agent, method, path, headers }).end(body);
  }

  private async read(sent: ClientRequest): Promise<Answer> {
    try {
      const response = await new Promise<IncomingMessage>((resolve, reject) => {
        sent.on('response', resolve).on('error', reject);
      });
      const bytes = await buffer(response);
      const html = String(response.headers['content-encoding'] === 'br' ? brotliDecompressSync(bytes) : bytes);
      return { status: response.statusCode ?? 0, location: response.headers.location, html };
    } catch {
      return { status: 0, html: '' };
    }
  }

  private async runScript(path: string, left: AbortSignal): Promise<void> {
    const address = SCRIPT.exec(this.html)?.[1];
    if (address === undefined) throw new Error(`${path} has no script that updates it`);
    if (!sources.has(address))
      sources.set(
        address,
        this.read(this.send('GET', address)).then(({ html }) => html.replaceAll('import.meta.url', '""')),
      );
    const source = (await sources.get(address)) ?? '';
    const globals = this.imitateBrowser(path, left);
    const script = compiled.get(address) ?? compileFunction(source, Object.keys(globals));
    compiled.set(address, script);
    if (!left.aborted) script(...Object.values(globals));
  }

  /** It has no `SharedWorker`. With one tab, that would only hold the same connection. */
  private imitateBrowser(path: string, left: AbortSignal) {
    return {
      document: toDocument(this.html, (html) => left.aborted || this.show(html)),
      window: {},
      location: { href: path, reload: () => left.aborted || ((this.refreshes += 1), void this.open(path)) },
      localStorage: { getItem: () => null, removeItem() {} },
      isSecureContext: false,
      addEventListener() {},
      setTimeout: (then: () => void, ms: number) => setTimeout(() => left.aborted || then(), ms).unref(),
      Element: Date,
      XMLHttpRequest: this.imitateRequests(left),
      EventSource: this.imitateFeeds(left),
    };
  }

  private imitateRequests(left: AbortSignal) {
    const refresh = (path: string, headers: Headers) => {
      this.refreshes += 1;
      const sent = this.send('GET', path, headers);
      const abort = () => void sent.destroy();
      left.addEventListener('abort', abort);
      return { abort, answer: this.read(sent).finally(() => left.removeEventListener('abort', abort)) };
    };
    return class extends EventTarget {
      status = 0;
      responseXML: object | null = null;
      abort = () => {};
      private path = '';
      private readonly headers: Headers = {};

      open(_: string, path: string): void {
        this.path = path;
      }

      setRequestHeader(name: string, value: string): void {
        this.headers[name] = value;
      }

      overrideMimeType(): void {}

      getResponseHeader(): null {
        return null;
      }

      async send(): Promise<void> {
        const { abort, answer } = refresh(this.path, this.headers);
        this.abort = abort;
        const { status, html } = await answer;
        Object.assign(this, { status, responseXML: toDocument(html, () => {}) });
        if (!left.aborted) this.dispatchEvent(new Event('loadend'));
      }
    };
  }

  /** A feed that is refused or breaks counts as closed, so the script has to connect again. */
  private imitateFeeds(left: AbortSignal) {
    const connect = (path: string) => this.send('GET', path, { accept: 'text/event-stream' });
    return class {
      static readonly CLOSED = 2;
      readonly readyState = 2;
      onopen?: () => void;
      onerror?: () => void;
      onmessage?: (event: { readonly lastEventId: string }) => void;
      readonly close: () => void;

      addEventListener(): void {}

      constructor(path: string) {
        const sent = connect(path);
        this.close = () => void sent.destroy();
        left.addEventListener('abort', this.close);
        sent.on('error', () => {}).on('close', () => left.aborted || this.onerror?.());
        sent.on('response', (response) => {
          if (response.statusCode === 200) this.onopen?.();
          response.on('data', (chunk: Buffer) => {
            for (const [, id = ''] of String(chunk).matchAll(/^id: (\d+)\ndata: /gm))
              this.onmessage?.({ lastEventId: id });
          });
        });
      }
    };
  }
}

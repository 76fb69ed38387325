// Finds what there is to read on a site: every GET route of its description, with each of its filters, and every kind of
// page that a link leads to. Ids come from the answers, so a new route needs no entry here.
import { kindOf, linksIn } from '../support/crawler.ts';
import { routesOf, type ApiDescription, type Parameter, type Route } from '../support/openapi.ts';
import type { Ask, Site } from './crawl-site.ts';
import { UUID } from './repeated.ts';

/** The routes that the history has nothing for, and why. Each answers one row, which it finds by its key. */
export const UNREACHABLE: Readonly<Record<string, string>> = {
  '/register/person': 'nobody in the story has a number on a register',
  '/unsubscriptions/{receipt}': 'nobody in the story has an email address',
};

export const SPREADSHEETS = {
  CSV: 'text/csv',
  workbook: 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet',
};
/** How many things of a kind are read, and how many are tried to find those. */
const [MAX_ALIKE, MAX_TRIES] = [4, 60];
/** No link leads to a search. */
const FIRST_PAGES = ['/', '/search?q=copper'];
/** A position or a cursor means something else in another history. */
const OF_ONE_HISTORY = /(asOf|waitFor|before|after)=|=(?=[\w-]*[A-Z])[\w-]{16}/;

/** One kind of read, and some addresses of that kind. */
export interface Read extends Omit<Ask, 'address'> {
  readonly kind: string;
  readonly format: string;
  readonly addresses: string[];
}

type Values = Readonly<Record<string, unknown>>;

const PARAMETER = /\{(\w+)\}/g;
const namesIn = (path: string): string[] => path.match(/(?<=\{)\w+(?=\})/g) ?? [];

/** Collects ids from answers. The things that are mentioned most often have the longest histories. */
class Mentions {
  private readonly templates;
  /** The templates by their first parameter, because an object has values for few of them. */
  private readonly byFirstName;

  /** A template is a path, or one parameter such as `{party}`. */
  constructor(templates: readonly string[]) {
    const entries = templates.map((template) => {
      const pattern = new RegExp(`^${template.replaceAll(PARAMETER, '[^/]+')}$`);
      return [template, { names: namesIn(template), pattern, counts: new Map<string, number>() }] as const;
    });
    this.templates = new Map(entries.filter(([, { names }]) => names.length > 0));
    this.byFirstName = Map.groupBy(this.templates, ([, { names }]) => names[0]);
  }

  /** `id` is the parameter that a row's own id may stand for. */
  note(value: unknown, around: Values = {}, id = 'id', weight = 1): void {
    if (typeof value !== 'object' || value === null) return;
    const own: Values = { ...value };
    const values: Values = { ...around, [id]: own['id'] ?? own['key'], ...own };
    const link = typeof own['url'] === 'string' ? URL.parse(own['url'], 'http://site')?.pathname : undefined;
    const candidates = link ? this.templates : Object.keys(values).flatMap((name) => this.byFirstName.get(name) ?? []);
    for (const [template, { names, pattern, counts }] of candidates) {
      const isKnown = names.every((name) => typeof values[name] === 'string' || typeof values[name] === 'number');
      const filled = isKnown
        ? template.replaceAll(PARAMETER, (_, name: string) => encodeURIComponent(String(values[name])))
        : link?.match(pattern)?.[0];
      if (filled) counts.set(filled, (counts.get(filled) ?? 0) + weight);
    }
    for (const inner of Object.values(own)) this.note(inner, around, id, weight);
  }

  fill(template: string): string[] {
    const counts = this.templates.get(template)?.counts ?? [[template, 1] as const];
    return [...counts]
      .toSorted(([, a], [, b]) => b - a)
      .map(([filled]) => filled)
      .slice(0, MAX_TRIES);
  }
}

/** A route's queries: the parameters that it requires, alone and with each value of each filter. */
function queriesOf({ operation }: Route, mentions: Mentions): string[] {
  const parameters = operation.parameters.filter((one) => one.in === 'query');
  const pairsOf = ({ name, required, schema }: Parameter, n: number): string[] => {
    const { enum: choices, type, format, pattern } = schema;
    const isId = required || format === 'uuid' || pattern !== undefined;
    const values = Array.isArray(choices)
      ? choices
      : required && type === 'integer'
        ? [n + 1]
        : isId
          ? mentions.fill(`{${name}}`).slice(0, 1)
          : [];
    return values.map((value) => `${name}=${value}`);
  };
  const required = parameters.filter((one) => one.required).map(pairsOf);
  const filters = parameters.filter((one) => !one.required).flatMap(pairsOf);
  const bases = required.reduce(
    (queries, pairs) => queries.flatMap((query) => pairs.map((pair) => `${query}&${pair}`)),
    [''],
  );
  return [...bases, ...filters.map((pair) => `${bases[0]}&${pair}`)].map((query) => query.replace('&', '?'));
}

class Planner {
  readonly reads = new Map<string, Read>();
  readonly unreached = new Set<string>();
  private readonly site: Site;
  private readonly routes: readonly Route[];
  private readonly mentions: Mentions;

  constructor(site: Site, routes: readonly Route[]) {
    this.site = site;
    this.routes = routes;
    const names = routes.flatMap(({ operation }) => operation.parameters.map(({ name }) => `{${name}}`));
    this.mentions = new Mentions([...routes.map(({ path }) => path), ...names]);
  }

  async noteIds(unlisted: object): Promise<void> {
    this.mentions.note(unlisted, {}, 'id', Number.MAX_SAFE_INTEGER);
    for (let after = 0; ;) {
      const { text } = await this.site.get({ reader: 'steward', address: `/events?after=${after}`, accept: '*/*' });
      const events = text
        .split('\n')
        .filter(Boolean)
        .map((line) => JSON.parse(line) as { position: number });
      if (events.length === 0) return;
      this.mentions.note(events);
      after = events.at(-1)?.position ?? after;
    }
  }

  async addRoute(route: Route, readers: readonly string[]): Promise<void> {
    const types = Object.keys(route.operation.responses['200']?.content ?? {});
    const accept = types.includes('application/json') ? 'application/json' : (types[0] ?? '*/*');
    this.unreached.add(route.path);
    for (const [n, query] of queriesOf(route, this.mentions).entries()) {
      const { reader, addresses = [] } = (await this.findAddresses(route, query, accept)) ?? {};
      if (reader === undefined) continue;
      this.unreached.delete(route.path);
      const kind = route.path.replaceAll(PARAMETER, ':') + query.replaceAll(UUID, ':');
      const formats = { [accept.includes('json') ? 'JSON' : 'file']: accept, page: 'text/html' };
      for (const address of addresses)
        for (const one of new Set([reader, ...readers]))
          for (const [format, type] of Object.entries(formats))
            await this.add({ kind, format, reader: one, accept: type }, address);
      for (const [format, type] of Object.entries(n === 0 ? SPREADSHEETS : { CSV: SPREADSHEETS.CSV }))
        await this.add({ kind, format, reader, accept: type }, addresses[0] ?? '');
    }
  }

  async followLinks(reader: string): Promise<void> {
    const queue = new Set(FIRST_PAGES);
    const tries = new Map<string, number>();
    for (const address of queue) {
      const kind = kindOf(address);
      tries.set(kind, (tries.get(kind) ?? 0) + 1);
      const isFile = /\.\w+$/.test(kind);
      if ((tries.get(kind) ?? 0) > (isFile ? 1 : MAX_ALIKE) || (isFile && reader !== 'steward')) continue;
      const { text, type, movedTo } = await this.add(
        { kind, format: isFile ? 'file' : 'page', reader, accept: 'text/html' },
        address,
      );
      const links = movedTo?.startsWith('/') ? [movedTo] : type.startsWith('text/html') ? linksIn(text) : [];
      this.mentions.note(links.map((url) => ({ url })));
      for (const link of links) if (!OF_ONE_HISTORY.test(link)) queue.add(link);
    }
  }

  /** The first reader who gets an answer, with the things that are mentioned most and those with the longest answers. */
  private async findAddresses({ path }: Route, query: string, accept: string) {
    const child = this.routes.find((one) => one.path.startsWith(`${path}/{`))?.path.slice(path.length);
    for (const reader of this.site.readers) {
      const lengths = new Map<string, number>();
      for (const filled of this.mentions.fill(path)) {
        const { status, type, text } = await this.site.get({ reader, address: filled + query, accept });
        if (status !== 200) continue;
        lengths.set(filled + query, text.length);
        const parts = filled.split('/');
        const around = Object.fromEntries(path.split('/').map((part, n) => [namesIn(part)[0], parts[n]]));
        if (child && type.startsWith('application/json'))
          this.mentions.note(JSON.parse(text), around, namesIn(child)[0]);
      }
      const longest = [...lengths].toSorted(([, a], [, b]) => b - a).map(([address]) => address);
      const addresses = new Set([[...lengths.keys()], longest].flatMap((all) => all.slice(0, MAX_ALIKE / 2)));
      if (addresses.size > 0) return { reader, addresses: [...addresses] };
    }
    return undefined;
  }

  /** Adds an address if it is answered in that format, or fails, which the crawl then prints. */
  private async add(read: Omit<Read, 'addresses'>, address: string) {
    const answer = await this.site.get({ ...read, address });
    const isInFormat = answer.status === 200 && (read.format === 'file' || answer.type.startsWith(read.accept));
    if (isInFormat || answer.status >= 500) {
      const name = `${read.kind} ${read.format} ${read.reader}`;
      this.reads.set(name, { ...read, addresses: [...new Set(this.reads.get(name)?.addresses).add(address)] });
    }
    return answer;
  }
}

/** `everyday` readers read all that they may. The site's other readers get only what the first of them may not read. */
export async function planCrawl(site: Site, unlisted: object, everyday: readonly string[]) {
  const { text } = await site.get({ reader: 'visitor', address: '/openapi.json', accept: 'application/json' });
  const routes = routesOf(JSON.parse(text) as ApiDescription).filter(({ method }) => method === 'get');
  const planner = new Planner(site, routes);
  await planner.noteIds(unlisted);
  // Some ids are only in links. The steward sees most of them.
  for (const reader of new Set(['steward', ...everyday])) await planner.followLinks(reader);
  // A list comes before its rows.
  for (const route of routes.toSorted((a, b) => namesIn(a.path).length - namesIn(b.path).length))
    await planner.addRoute(route, everyday);
  return { reads: [...planner.reads.values()], unreached: [...planner.unreached] };
}

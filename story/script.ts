// Writes the lines of a play file, and keeps track of the time and of who holds what.
import { Die } from './die.ts';

export type Json = string | number | boolean | null | readonly Json[] | { readonly [key: string]: Json };

export interface Expectation {
  readonly expect?: string | number;
  readonly answer?: Json;
  readonly save?: Readonly<Record<string, string>>;
  readonly binds?: string;
  readonly within?: number;
  readonly for?: string;
  readonly file?: { readonly type: string } & ({ readonly text: string } | { readonly base64: string });
  readonly sealed?: true;
  readonly tell?: string;
}

/** A lot as the script knows it: names of the play file, without braces. */
export interface Lot {
  readonly name: string;
  readonly material: string;
  amount: number;
  owner: string;
  custodian: string;
  isKept?: true;
}

/** Whose hands a party's lots are moved by: itself, or who acts for it. */
export type ActsFor = (party: string) => string;

const HOUR = 3_600_000;
const WEEK = 168 * HOUR;

export class Script {
  readonly lots: Lot[] = [];
  readonly die: Die;
  private readonly planned: { readonly due: number; readonly work: () => unknown }[] = [];
  private readonly lines: string[] = [];
  private readonly timed: boolean;
  private now: number;
  private written: number | undefined;
  private transfers = 0;

  /** An untimed script says nothing of the clock. */
  constructor(start: string, { timed, seed }: { readonly timed: boolean; readonly seed: number }) {
    this.now = Date.parse(start);
    this.timed = timed;
    this.die = new Die(seed);
  }

  text(): string {
    return `${this.lines.join('\n')}\n`;
  }

  get instant(): string {
    return new Date(this.now).toISOString().replace('.000Z', 'Z');
  }

  /** Moves the clock forward to an instant, doing the planned work on the way. */
  on(instant: string): void {
    const to = Date.parse(instant);
    if (!(to >= this.now)) throw new Error(`the story goes back from ${this.instant} to ${instant}`);
    for (let next = this.planned[0]; next && next.due <= to; next = this.planned[0]) {
      this.planned.shift();
      this.now = next.due;
      next.work();
    }
    this.now = to;
  }

  pass(hours: number): void {
    this.on(new Date(this.now + Math.round(hours * HOUR)).toISOString());
  }

  /** Plans work for when the clock gets there. The work must not move the clock. */
  plan(instant: string, work: () => unknown): void {
    const due = Date.parse(instant);
    if (!(due >= this.now)) throw new Error(`it is too late at ${this.instant} to plan for ${instant}`);
    this.planned.push({ due, work });
    this.planned.sort((a, b) => a.due - b.due);
  }

  /** Plans work for every so many weeks. It is told how often it has been done. */
  every(weeks: number, first: string, work: (done: number) => unknown, done = 0): void {
    this.plan(first, () => {
      work(done);
      this.every(weeks, new Date(this.now + weeks * WEEK).toISOString(), work, done + 1);
    });
  }

  comment(text: string): void {
    this.lines.push(`# ${text}`);
  }

  tell(text: string): void {
    this.line({ tell: text });
  }

  /** A line of the short telling, which is all that `npm run story` prints without `--verbose`. */
  scene(text: string): void {
    this.line({ scene: text });
  }

  founder(name: string): void {
    this.line({ founder: name });
  }

  send(as: string | undefined, request: string, body?: Json, { tell, save, binds, ...rest }: Expectation = {}): void {
    this.line({
      ...(as === undefined ? {} : { as }),
      send: request,
      ...(body === undefined ? {} : { body }),
      ...(rest as { [key: string]: Json }),
      ...(save === undefined ? {} : { save }),
      ...(binds === undefined ? {} : { binds }),
      ...(tell === undefined ? {} : { tell }),
    });
  }

  /** Invites and accepts, and two stewards admit. */
  member(name: string, fullName: string, steward: string, roles: readonly string[] = []): void {
    this.send(steward, 'POST /invitations', undefined, {
      save: { [`${name}-invitation`]: 'invitation', [`${name}-code`]: 'code' },
    });
    this.accept(name, fullName);
    this.send(steward, `POST /members/{${name}}/admission`, roles.length > 0 ? { roles } : {});
    this.send(steward === 'zara' ? 'oren' : 'zara', `POST /members/{${name}}/admission`, {});
  }

  accept(name: string, fullName: string): void {
    this.send(
      undefined,
      `POST /invitations/{${name}-invitation}/acceptance`,
      { code: `{${name}-code}`, name: fullName },
      { binds: name },
    );
  }

  /** A party with who represents it: of a facility a member, who is known already; of others a newcomer. */
  party(
    name: string,
    kind: 'external' | 'carrier' | 'facility',
    title: string,
    steward: string,
    until: string,
    representative: { readonly name: string; readonly fullName: string },
  ): void {
    this.send(steward, 'POST /parties', { kind, name: title }, { save: { [name]: 'id' } });
    const invited = `${name}-seat`;
    this.send(
      steward,
      `POST /parties/{${name}}/invitations`,
      { scope: ['requests', 'transfers'], until },
      {
        save: { [`${invited}-invitation`]: 'invitation', [`${invited}-code`]: 'code' },
      },
    );
    const isMember = kind === 'facility';
    this.send(
      isMember ? representative.name : undefined,
      `POST /invitations/{${invited}-invitation}/acceptance`,
      { code: `{${invited}-code}`, name: representative.fullName },
      isMember ? {} : { binds: representative.name },
    );
  }

  lot(
    by: string,
    material: string,
    amount: string,
    unit: string,
    owner: string,
    custodian: string,
    location: string,
    provenance: string,
  ): Lot {
    const lot = this.track(material, Number(amount), owner, custodian);
    const method = unit === 'H87' ? 'counted' : unit === 'LTR' || unit === 'MTQ' ? 'estimated' : 'weighed';
    const body = {
      material,
      quantity: { amount, unit },
      method,
      owner: `{${owner}}`,
      custodian: `{${custodian}}`,
      location,
      provenance,
      model: 'segregated',
    };
    this.send(by, 'POST /lots', body, { save: { [lot.name]: 'id' } });
    return lot;
  }

  /** Names a new lot. The line that makes it must save its id under that name. */
  track(material: string, amount: number, owner: string, custodian: string): Lot {
    const lot = { name: `lot-${this.lots.length + 1}`, material, amount, owner, custodian };
    this.lots.push(lot);
    return lot;
  }

  offer(
    lot: Lot,
    to: string,
    by: string,
    passes: 'custody' | 'ownership-and-custody',
    rest: { readonly request?: string; readonly expiresAt?: string } = {},
  ): string {
    const transfer = `transfer-${++this.transfers}`;
    const { request, expiresAt } = rest;
    const body = {
      to: `{${to}}`,
      passes,
      ...(request === undefined ? {} : { request: `{${request}}` }),
      ...(expiresAt === undefined ? {} : { expiresAt }),
    };
    this.send(by, `POST /lots/{${lot.name}}/offers`, body, { save: { [transfer]: 'id' } });
    return transfer;
  }

  take(
    lot: Lot,
    transfer: string,
    to: string,
    by: string,
    passes: 'custody' | 'ownership-and-custody',
    location?: string,
  ): void {
    this.send(
      by,
      `POST /lots/{${lot.name}}/offers/{${transfer}}/acceptance`,
      location === undefined ? {} : { location },
    );
    lot.custodian = to;
    if (passes === 'ownership-and-custody') lot.owner = to;
  }

  /** Offers a lot and accepts it. Returns the transfer's name. */
  passOn(
    lot: Lot,
    to: string,
    actsFor: ActsFor,
    passes: 'custody' | 'ownership-and-custody',
    location?: string,
  ): string {
    const transfer = this.offer(lot, to, actsFor(lot.custodian), passes);
    this.take(lot, transfer, to, actsFor(to), passes, location);
    return transfer;
  }

  private line(line: { readonly [key: string]: Json }): void {
    const moved = this.timed && this.written !== this.now;
    this.written = this.now;
    this.lines.push(JSON.stringify(moved ? { at: this.instant, ...line } : line));
  }
}

// A person who reads and acts over HTTP with their own token.
import { randomUUID } from 'node:crypto';
import request, { type Response, type Test } from 'supertest';
import { meant } from './requests.ts';

/** A write that a read must reflect: its log position, or the response that contains it. */
export type Known = number | Response;

const positionIn = (known: Known): number => (typeof known === 'number' ? known : (known.body.position as number));

export interface Sending {
  /** Idempotency-Key; default: a new one. */
  readonly key?: string;
  readonly headers?: Readonly<Record<string, string>>;
}

/** Whoever sends a request. */
export interface Somebody {
  readonly id: string;
  readonly token: string | undefined;
}

/** A person who has a token. */
export type Townsperson = Person & { readonly token: string };

export class Person {
  readonly url: string;
  /** Undefined for an anonymous visitor. */
  readonly token: string | undefined;
  /** PersonId; '' where it is not known. */
  readonly id: string;

  constructor(url: string, { token, person = '' }: { readonly token?: string; readonly person?: string } = {}) {
    this.url = url;
    this.token = token;
    this.id = person;
  }

  /** Sends a GET once the views have caught up with `known`. */
  async reads(path: string, ...known: readonly Known[]): Promise<Response> {
    const position = Math.max(0, ...known.map(positionIn));
    return this.signed(
      request(this.url).get(position === 0 ? path : `${path}${path.includes('?') ? '&' : '?'}waitFor=${position}`),
    );
  }

  /** The items of one kind that wait for the person on their own page. */
  async awaits(kind: string, ...known: readonly Known[]): Promise<readonly unknown[]> {
    return (await this.reads('/my-page', ...known)).body.waiting[kind];
  }

  posts(path: string, body: object = {}, sending: Sending = {}): Promise<Response> {
    return this.sends(request(this.url).post(path), meant(path, body), sending);
  }

  puts(path: string, body: object, sending: Sending = {}): Promise<Response> {
    return this.sends(request(this.url).put(path), meant(path, body), sending);
  }

  async deletes(path: string, { key = randomUUID(), headers = {} }: Sending = {}): Promise<Response> {
    return this.signed(request(this.url).delete(path).set('Idempotency-Key', key).set(headers));
  }

  /** Uploads a file. */
  async brings(content: string | Buffer, type: string, { key = randomUUID() }: Sending = {}): Promise<Response> {
    return this.signed(request(this.url).post('/evidence').set('Idempotency-Key', key).set('Content-Type', type)).send(
      content,
    );
  }

  /** Accepts an invitation, and returns the new person. */
  async accepts(invitation: string, code: string, name: string): Promise<Person> {
    const { body, status } = await this.posts(`/invitations/${invitation}/acceptance`, { code, name });
    if (status !== 200) throw new Error(`${status} ${JSON.stringify(body)}`);
    return new Person(this.url, {
      token: (body.token as string | undefined) ?? this.token ?? '',
      person: body.person as string,
    });
  }

  private async sends(test: Test, body: object, { key = randomUUID(), headers = {} }: Sending): Promise<Response> {
    return this.signed(test.set('Idempotency-Key', key).set(headers)).send(body);
  }

  private signed(test: Test): Test {
    return this.token === undefined ? test : test.set('Authorization', `Bearer ${this.token}`);
  }
}

/** Summarises a response: `403 StewardRequired`, or `200 CharterAccepted, CommunityInForce`. */
export function told({ status, body }: Response): string {
  const events = (body?.events ?? []) as readonly { readonly type: string }[];
  return [status, body?.name ?? events.map(({ type }) => type).join(', ')].join(' ').trim();
}

// A history with all kinds of thing: the example's year, in which everything that has ended happens many times under new
// ids. The people, the parties, the charter and whatever is still open stay the same. A feature that joins the story
// joins this history too.
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { CHARTER_STREAM } from '#community';
import { logFileIn, openLogReader, openSqliteLog, type NewEvent, type StoredEvent } from '#event-log';
import { BALLOTS_KEY, choiceRevealerFor, concealChoice } from '#governance/voting/secrecy.ts';
import { voteKey } from '#governance/voting/vote-key.ts';
import { derivedId, instantOf, SimulatedClock } from '#kernel';
import { openSecretsDirectory } from '#runtime';
import { beyondTheStory } from './beyond-the-story.ts';
import { configOf, newDirectory } from './product.ts';

/** The events of one command. */
export interface Act extends Pick<StoredEvent, 'stream' | 'commandId' | 'metadata' | 'time'> {
  readonly events: readonly (NewEvent & { readonly position?: number })[];
}

export const UUID = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/g;
const idsIn = (value: unknown): string[] => JSON.stringify(value).match(UUID) ?? [];
const has = ({ events }: Act, types: RegExp): boolean => events.some(({ type }) => types.test(type));

/** The streams of what a town has only once. */
const FIXED = /^(person|invitation|member|party|place|facility|neighbour)-/;
/** Events of things that have no stream of their own. */
const IN_SHARED_STREAM = /\.(hold|resolution|session|agenda|agreement|incident|alarm)-/;
/** The story has hundreds of these, so only every tenth copy has them. */
const COMMON = /^custody\.|ballot|siphon-attempted|marked-present|checked-in/;
const COMMON_EVERY = 10;
const NEVER = Infinity;

/** The events that open and end a thing, by the property that holds its id. */
const LIVES = {
  agreement: [/agreement-recorded/, /agreement-ticked/],
  call: [/call-opened/, /call-ended/],
  case: [/case-opened/, /case-ruled/],
  correction: [/correction-proposed/, /correction-made/],
  incident: [/incident-opened/, /incident-closed/],
  poll: [/poll-opened/, /poll-ended/],
  proposal: [/proposal-(drafted|contestable)/, /proposal-(certified|enacted)/],
  request: [/material-requested/, /request-(answered|declined)/],
  sabotage: [/sabotage-reported/, /sabotage-confirmed/],
  session: [/session-convened/, /session-closed/],
  transfer: [/custody-offered/, /offer-(accepted|declined|withdrawn|lapsed)/],
} as const;

/** The properties that hold a log position, which moves when copies come in between. */
const POSITION =
  /(?<="(?:position|entry|corrects|booking|through|heldSince|(?:pollsClosed|frozen|enacted|changed|ended)At)":)\d+/g;

/** The views' indexes of times end in 2106, so the story moves back from 2147. Both years come before a leap year. */
const YEARS_BACK = 120;
const MS_BACK = Date.UTC(2147, 0) - Date.UTC(2147 - YEARS_BACK, 0);

function moveBack(event: StoredEvent): StoredEvent {
  const text = JSON.stringify(event).replaceAll(/(?<=")21\d\d(?=-\d\d-)/g, (year) => String(Number(year) - YEARS_BACK));
  return { ...(JSON.parse(text) as StoredEvent), time: event.time - MS_BACK };
}

function readActs(example: string): Act[] {
  const reader = openLogReader(logFileIn(example));
  const acts = new Map<string, Act>();
  // The new log writes its first event itself.
  for (let after = 1; after < reader.head().position; after += 1_000)
    for (const { stream, commandId, time, type, data, position, metadata: all } of reader
      .readAll(after, 1_000)
      .map(moveBack)) {
      const { touches, ...metadata } = all;
      const events = [...(acts.get(commandId)?.events ?? []), { type, data, position, ...(touches && { touches }) }];
      acts.set(commandId, { stream, commandId, time, metadata, events });
    }
  reader.close();
  return [...acts.values()];
}

function findOpenIds(acts: readonly Act[]): Set<string> {
  const open = new Set<string>();
  const now = instantOf(acts.at(-1)?.time ?? 0);
  for (const { type, data } of acts.flatMap(({ events }) => events)) {
    const values: Readonly<Record<string, unknown>> = Object(data);
    // No event ends a gathering.
    if (type.includes('gathering-planned') && String(values['endsAt']) > now) open.add(String(values['gathering']));
    // The service would convene a next meeting for each copy.
    if (type.includes('session-convened') && values['follows']) open.add(String(values['follows']));
    for (const [property, [opens, ends]] of Object.entries(LIVES)) {
      const id = String(values[property]);
      if (opens.test(type)) open.add(id);
      if (ends.test(type)) open.delete(id);
    }
  }
  return open;
}

/** Yields each act and then its copies. An id is new in the copies that have the act which first mentions it. */
function* withCopies(acts: readonly Act[], rare: readonly Act[], times: number): Generator<[copy: number, Act]> {
  const open = findOpenIds([...acts, ...rare]);
  // A proposal that changed the charter cannot do so twice.
  const changes = acts.filter((act) => act.stream === CHARTER_STREAM && !has(act, IN_SHARED_STREAM));
  const everyOfId = new Map(idsIn(changes).map((id) => [id, NEVER]));
  const everyOfStream = (stream: string) =>
    FIXED.test(stream) ? NEVER : Math.min(...idsIn(stream).map((id) => everyOfId.get(id) ?? 1));
  function everyOf(act: Act, ids: readonly string[]): number {
    // A long debate is history too, even while its proposal is open.
    if (ids.some((id) => open.has(id)) && !has(act, /comment/)) return NEVER;
    const streams = [
      ...(has(act, IN_SHARED_STREAM) ? [] : [act.stream]),
      ...act.events.flatMap(({ touches = [] }) => touches).filter((stream) => !stream.startsWith('scene-')),
    ];
    const least = has(act, COMMON) && !rare.includes(act) ? COMMON_EVERY : 1;
    return Math.max(least, ...streams.map(everyOfStream));
  }
  for (const act of [...acts, ...rare]) {
    const ids = idsIn([act.stream, act.commandId, act.events]);
    const every = everyOf(act, ids);
    for (const id of ids) if (!everyOfId.has(id)) everyOfId.set(id, every);
    yield [0, act];
    for (let copy = every; copy < times; copy += every) {
      const rename = (id: string) => (copy % (everyOfId.get(id) ?? NEVER) === 0 ? derivedId(id, String(copy)) : id);
      yield [copy, JSON.parse(JSON.stringify(act).replaceAll(UUID, rename)) as Act];
    }
  }
}

interface Ballot {
  readonly proposal: string;
  readonly round: number;
  readonly choice?: string;
}

/** A secret ballot is encrypted for its vote, so a copy needs the key of the copied vote. */
function concealAnew(key: Uint8Array, { proposal, round, choice }: Ballot, copy: Ballot, once: string): Ballot {
  if (!choice?.startsWith('secret.')) return copy;
  const plain = choiceRevealerFor(key, voteKey(proposal, round))(choice);
  return { ...copy, choice: concealChoice(key, voteKey(copy.proposal, round), plain, { length: 0, once }) };
}

/** A new store, in which the example's rare things happen so many times, and its common ones a tenth as often. */
export async function repeatExample(example: string, times: number): Promise<string> {
  const data = newDirectory();
  for (const part of ['example.json', 'secrets', 'evidence'])
    cpSync(join(example, part), join(data, part), { recursive: true });
  const { secrets, namespace } = configOf(data);
  const key = openSecretsDirectory(secrets, { create: false }).key(BALLOTS_KEY);
  const acts = readActs(example);
  const originals = new Map(acts.flatMap(({ events }) => events.map(({ position, data }) => [position, data])));
  const clock = new SimulatedClock(0);
  const log = await openSqliteLog({ directory: data, namespace, clock });
  const revisions = new Map<string, number>();
  const touchedAt = new Map<string, number>();
  const moved = new Map<string, number>();
  const guardOn = (stream: string) => ({
    stream,
    revision: revisions.get(stream) ?? ('none' as const),
    touchedAt: touchedAt.get(stream) ?? 0,
  });
  let head = 1;
  let appending = [] as Promise<unknown>[];
  for (const [copy, { stream, commandId, metadata, time, ...act }] of withCopies(acts, beyondTheStory(acts), times)) {
    const move = (position: string) =>
      String(moved.get(`${copy} ${position}`) ?? moved.get(`0 ${position}`) ?? position);
    const guards = [...new Set([stream, ...act.events.flatMap(({ touches = [] }) => touches)])].map(guardOn);
    const expected = guardOn(stream).revision;
    const events = act.events.map(({ position, ...event }) => {
      moved.set(`${copy} ${position}`, (head += 1));
      revisions.set(stream, (revisions.get(stream) ?? -1) + 1);
      for (const touched of event.touches ?? []) touchedAt.set(touched, head);
      const copied = JSON.parse(JSON.stringify(event.data).replaceAll(POSITION, move)) as Ballot;
      return { ...event, data: concealAnew(key, (originals.get(position) ?? copied) as Ballot, copied, commandId) };
    });
    if (time > clock.now() || appending.length >= 512) await Promise.all(appending.splice(0));
    clock.advanceTo(time);
    appending.push(log.append({ stream, expected, events, guards, commandId, attempt: 0, metadata }));
  }
  await Promise.all(appending);
  await log.shutdown();
  return data;
}

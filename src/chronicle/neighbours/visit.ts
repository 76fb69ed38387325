// Fetches another community's identity, news and checkpoint, and checks that its history has only grown. Its responses
// are untrusted.
import { isUuid, Rejection } from '#kernel';
import { outboundRejections, webAddress, type Outbound } from '#outbound';
import {
  keyIn,
  keyText,
  LogNotReached,
  logReadWith,
  NotProven,
  openCheckpoint,
  originOf,
  witness,
} from '#history/proofs';
import { bulletinIn, fieldsIn, type Bulletin } from './bulletin.ts';
import type { AddNeighbour, RecordNeighbourVisit, Seen } from './neighbour.commands.ts';
import type { Checkpoint, Trouble } from './neighbour.events.ts';

/** A real checkpoint has about 250 characters. The size is limited because we store it in our own log. */
const LONGEST_NOTE = 2_000;

type Site = Pick<AddNeighbour, 'address' | 'publicKey'>;

const bulletinAt = async (outbound: Outbound, address: string): Promise<Bulletin> =>
  bulletinIn(await outbound.json(`${address}/bulletin`));

function communityKeyIn(json: unknown): string {
  const { key: text } = fieldsIn(json);
  try {
    const key = keyIn(typeof text === 'string' ? text : '');
    const community = key.name.slice(originOf('').length);
    if (isUuid(community) && key.name === originOf(community)) return keyText(key);
  } catch (error) {
    if (!(error instanceof NotProven)) throw error;
  }
  throw outboundRejections.SiteNotUnderstood();
}

/**
 * Fetches a community's name and public key. The key is trusted on first use.
 * @throws Rejection one of `OUTBOUND_REJECTIONS`
 */
export async function whoIsAt(outbound: Outbound, typed: string): Promise<AddNeighbour> {
  const address = webAddress(typed).origin;
  const publicKey = communityKeyIn(await outbound.json(`${address}/record/key`));
  return { address, publicKey, name: (await bulletinAt(outbound, address)).name };
}

async function witnessed(outbound: Outbound, { address, publicKey }: Site, kept?: Checkpoint): Promise<Seen> {
  const key = keyIn(publicKey);
  const log = logReadWith((url) => outbound.get(url), address);
  const { verdict, checkpoint: note, size } = await witness(log, key, kept && openCheckpoint(kept.note, key));
  if (note.length > LONGEST_NOTE) throw outboundRejections.SiteNotUnderstood();
  return { verdict, checkpoint: { note, size }, compared: kept?.note };
}

/** Classifies a failed visit. Rethrows errors that are our own fault. */
function troubleIn(error: unknown): Trouble {
  if (error instanceof NotProven) return error.flaw === 'other-key' ? 'other-key' : 'nonsense';
  if (error instanceof LogNotReached) return 'silent';
  if (!(error instanceof Rejection)) throw error;
  return error.name === 'SiteNotUnderstood' || error.name === 'SiteSentTooMuch' ? 'nonsense' : 'silent';
}

type Findings = Omit<RecordNeighbourVisit, 'neighbour'>;

/**
 * Checks the history before fetching the bulletin, so that a broken bulletin cannot hide a rewrite and no news is
 * accepted from an impostor.
 */
export async function visit(outbound: Outbound, site: Site, kept?: Checkpoint): Promise<Findings> {
  let seen: Seen | undefined;
  try {
    seen = await witnessed(outbound, site, kept);
    return { seen, bulletin: await bulletinAt(outbound, site.address) };
  } catch (error) {
    return { seen, trouble: troubleIn(error) };
  }
}

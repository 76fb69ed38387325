// Fetches another community's identity, news and checkpoint, and checks that its history has only grown. Its responses
// are untrusted.
import { isUuid, Rejection } from '#kernel';
import { outboundRejections, parseWebAddress, type Outbound } from '#outbound';
import {
  parsePublicKey,
  formatPublicKey,
  LogNotReached,
  connectToRemoteLogWith,
  NotProven,
  verifyCheckpoint,
  logOriginName,
  witnessLog,
} from '#history/proofs';
import { parseBulletin, requireJsonObject, type Bulletin } from './bulletin.ts';
import type { AddNeighbour, RecordNeighbourVisit, CheckpointCheck } from './neighbour.commands.ts';
import type { Checkpoint, Trouble } from './neighbour.events.ts';

/** The longest checkpoint that we accept, since we store it in our own log. A real one has about 250 characters. */
const MAX_NOTE_LENGTH = 2_000;

type Site = Pick<AddNeighbour, 'address' | 'publicKey'>;

const fetchBulletin = async (outbound: Outbound, address: string): Promise<Bulletin> =>
  parseBulletin(await outbound.getJson(`${address}/bulletin`));

function parseCommunityKey(json: unknown): string {
  const { key: text } = requireJsonObject(json);
  try {
    const key = parsePublicKey(typeof text === 'string' ? text : '');
    const community = key.name.slice(logOriginName('').length);
    if (isUuid(community) && key.name === logOriginName(community)) return formatPublicKey(key);
  } catch (error) {
    if (!(error instanceof NotProven)) throw error;
  }
  throw outboundRejections.SiteNotUnderstood();
}

/**
 * Fetches a community's name and public key. The key is trusted on first use.
 * @throws Rejection one of `OUTBOUND_REJECTIONS`
 */
export async function identifyCommunity(outbound: Outbound, typed: string): Promise<AddNeighbour> {
  const address = parseWebAddress(typed).origin;
  const publicKey = parseCommunityKey(await outbound.getJson(`${address}/record/key`));
  return { address, publicKey, name: (await fetchBulletin(outbound, address)).name };
}

async function checkNeighbourLog(
  outbound: Outbound,
  { address, publicKey }: Site,
  kept?: Checkpoint,
): Promise<CheckpointCheck> {
  const key = parsePublicKey(publicKey);
  const log = connectToRemoteLogWith((url) => outbound.get(url), address);
  const { verdict, checkpoint: note, size } = await witnessLog(log, key, kept && verifyCheckpoint(kept.note, key));
  if (note.length > MAX_NOTE_LENGTH) throw outboundRejections.SiteNotUnderstood();
  return { verdict, checkpoint: { note, size }, compared: kept?.note };
}

/** Classifies why a neighbour's site could not be read. Rethrows errors that are our own fault. */
function toTrouble(error: unknown): Trouble {
  if (error instanceof NotProven) return error.flaw === 'other-key' ? 'other-key' : 'nonsense';
  if (error instanceof LogNotReached) return 'silent';
  if (!(error instanceof Rejection)) throw error;
  return error.name === 'SiteNotUnderstood' || error.name === 'SiteSentTooMuch' ? 'nonsense' : 'silent';
}

type VisitResult = Omit<RecordNeighbourVisit, 'neighbour'>;

/**
 * Checks that a neighbour's log has only grown, then fetches its bulletin of news. In this order, a broken bulletin
 * cannot hide a rewritten log, and no news is accepted from an impostor.
 */
export async function visitNeighbour(outbound: Outbound, site: Site, kept?: Checkpoint): Promise<VisitResult> {
  let seen: CheckpointCheck | undefined;
  try {
    seen = await checkNeighbourLog(outbound, site, kept);
    return { seen, bulletin: await fetchBulletin(outbound, site.address) };
  } catch (error) {
    return { seen, trouble: toTrouble(error) };
  }
}

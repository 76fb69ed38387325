// Looks up a caller's current roles, parties and sign-ins for the authentication guard. A token only proves who they
// are.
import type { EventLog } from '#event-log';
import { edgeRejections, type CallerStanding, type Identity } from '#http';
import { instantOf, OPERATOR, readsCommunity, defined, type Clock, type Viewer } from '#kernel';
import type { StreamCache } from '#runtime';
import { loadViewer, type LoadNow, type Somebody } from '../directory/viewer.ts';
import { isLinked, person, resolvePersonOfIdentity, personStream } from '../directory/person.ts';
import { signInDecider, signInStream, type Device } from './sign-in.ts';
import { charter, CHARTER_STREAM } from '../charter/charter.ts';
import { areOutflowsPublic, decisionsArePublic, publicityOf } from '../charter/publicity.ts';

/** What governance knows about who may read a proposal. */
interface ProposalChecks {
  /** Whether a non-member is on its roll, or its subject. */
  isInvolved(viewer: Somebody, proposal: string, load: LoadNow): boolean;
  isKeptToMembers(decision: string, part: string | undefined, openedAt: number | undefined, load: LoadNow): boolean;
}

export class Standing implements CallerStanding {
  private readonly load: LoadNow;
  private readonly log: Pick<EventLog, 'catchUp' | 'readAll'>;
  private readonly clock: Clock;
  private readonly proposals: ProposalChecks;

  constructor(
    log: Pick<EventLog, 'catchUp' | 'readAll'>,
    folds: Pick<StreamCache, 'load'>,
    clock: Clock,
    proposals: ProposalChecks,
  ) {
    this.proposals = proposals;
    this.log = log;
    this.load = (fold, stream) => folds.load(fold, stream).state;
    this.clock = clock;
  }

  /** Reads all events that other replicas have already committed. @throws LogUnavailable */
  catchUp(): Promise<void> {
    return this.log.catchUp();
  }

  /**
   * Returns the identity with `person` set to the person that it now signs in as.
   * @throws Rejection InvalidToken (401) if the identity was replaced, the person was erased, or the token was ended
   */
  requireCurrentIdentity(identity: Identity): Identity {
    const person = this.personBehind(identity);
    if (person === undefined) throw edgeRejections.InvalidToken({ why: this.describeWhyIdentityEnded(identity) });
    const current = person === identity.person ? identity : { ...identity, person };
    if (this.isEndedToken(current)) throw edgeRejections.InvalidToken({ why: 'ended by its owner' });
    return current;
  }

  /** After an ending, only the tokens that this log has issued since work. A restore uses positions again. */
  isEndedToken({ person: id, mintedAt, tokenId }: Identity): boolean {
    const endedAt = id === OPERATOR ? undefined : this.tokensEndedAt(id);
    if (mintedAt === undefined || endedAt === undefined) return false;
    const [minted] = mintedAt < endedAt ? [] : this.log.readAll(mintedAt - 1, 1);
    return !minted || (minted.data as Pick<Identity, 'tokenId'>).tokenId !== tokenId;
  }

  /** The log position at which the person last ended their tokens. */
  tokensEndedAt(id: string): number | undefined {
    return this.load(person, personStream(id)).tokensEndedAt;
  }

  /** Whether the person that this identity signed in as was erased. */
  wasErased({ id }: Pick<Identity, 'id'>): boolean {
    return this.load(person, personStream(this.claimOf(id) ?? id)).isErased === true;
  }

  private describeWhyIdentityEnded(identity: Identity): string {
    return this.wasErased(identity) ? 'the person was erased' : 'replaced by another identity';
  }

  /** The person that an identity now signs in as. Undefined if it was replaced or erased. */
  personBehind({ id }: Pick<Identity, 'id'>): string | undefined {
    return id === OPERATOR ? id : resolvePersonOfIdentity(id, this.load);
  }

  /**
   * The person's signed-in browsers. It includes browsers that signed in with the person's new identity before a
   * relinking took effect.
   */
  devicesOf(id: string): readonly Device[] {
    return this.signInOwnerIdsOf(id).flatMap((one) => this.load(signInDecider, signInStream(one)).devices);
  }

  /** The browsers that still have access as the person: none that has expired, or that a recovery has shut out. */
  workingDevicesOf(id: string): readonly Device[] {
    const now = instantOf(this.clock.now());
    return this.devicesOf(id).filter(
      ({ identity, expiresAt }) => expiresAt > now && this.personBehind({ id: identity }) === id,
    );
  }

  /**
   * Finds which id a sign-in was recorded under: the person's own id, or the id of their new identity after a
   * relinking.
   */
  findSignInOwner(id: string, signIn: string): string {
    return (
      this.signInOwnerIdsOf(id).find((one) =>
        this.load(signInDecider, signInStream(one)).devices.some((device) => device.signIn === signIn),
      ) ?? id
    );
  }

  private signInOwnerIdsOf(id: string): readonly string[] {
    const { identity } = this.load(person, personStream(id));
    return identity === undefined || identity === id ? [id] : [id, identity];
  }

  /** The person that an identity claims to be, if it has made a claim. */
  claimOf(identity: string): string | undefined {
    return this.load(person, personStream(identity)).claims?.person;
  }

  isLinked(id: string): boolean {
    return isLinked(this.load(person, personStream(id)));
  }

  /** The viewer for filtering responses. An undefined id means the public. */
  viewerOf(id: string | undefined): Viewer {
    const self = this.load(charter, CHARTER_STREAM);
    const openedAt = self.status !== 'absent' && decisionsArePublic(self.rules) ? self.decisionsOpenedAt : undefined;
    const viewer = {
      ...loadViewer(id, this.load, instantOf(this.clock.now())),
      decisionsArePublic: self.status === 'absent' || decisionsArePublic(self.rules),
      ...defined({ decisionsOpenedAt: openedAt }),
      isKeptToMembers: (decision: string, part?: string) =>
        this.proposals.isKeptToMembers(decision, part, openedAt, this.load),
      totalsArePublic: self.status !== 'absent' && publicityOf(self).totals,
      outflowsArePublic: self.status !== 'absent' && areOutflowsPublic(publicityOf(self)),
    };
    if (readsCommunity(viewer) || id === undefined || !viewer.linked) return viewer;
    return {
      ...viewer,
      isInvolvedIn: (proposal) => this.proposals.isInvolved({ ...viewer, person: id }, proposal, this.load),
    };
  }

  /** Whether the person represents the party, in any scope. */
  represents(id: string, party: string): boolean {
    return this.viewerOf(id).parties.includes(party);
  }
}

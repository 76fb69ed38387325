// Tells the guard what the log says about a person now. A token only says who they are.
import type { EventLog } from '#event-log';
import { edgeRejections, type CallerStanding, type Identity } from '#http';
import { instantOf, OPERATOR, type Clock, type Viewer } from '#kernel';
import type { StreamCache } from '#runtime';
import { viewerOf, type LoadNow } from '../directory/viewer.ts';
import { isLinked, person, personBehind, personStream } from './person.ts';
import { signIns, signInStream, type Device } from './sign-in.ts';

export class Standing implements CallerStanding {
  private readonly load: LoadNow;
  private readonly log: Pick<EventLog, 'catchUp'>;
  private readonly clock: Clock;

  constructor(log: Pick<EventLog, 'catchUp'>, folds: Pick<StreamCache, 'load'>, clock: Clock) {
    this.log = log;
    this.load = (fold, stream) => folds.load(fold, stream).state;
    this.clock = clock;
  }

  /** Has the log know what other replicas acknowledged before. @throws LogUnavailable */
  catchUp(): Promise<void> {
    return this.log.catchUp();
  }

  /** The identity with whom it proves now. @throws Rejection InvalidToken (401) when another one has taken its place */
  proven(identity: Identity): Identity {
    const person = this.personBehind(identity);
    if (person === undefined) throw edgeRejections.InvalidToken({ why: this.whyEnded(identity) });
    return person === identity.person ? identity : { ...identity, person };
  }

  private whyEnded({ id }: Identity): string {
    const of = this.claimOf(id) ?? id;
    return this.load(person, personStream(of)).isErased ? 'the person was erased' : 'replaced by another identity';
  }

  /** Whom an identity proves now; undefined when another one has taken its place. */
  personBehind({ id }: Pick<Identity, 'id'>): string | undefined {
    return id === OPERATOR ? id : personBehind(id, this.load);
  }

  /** Browsers that the person is signed in with, also those that were when nobody knew yet whose identity they prove. */
  devicesOf(id: string): readonly Device[] {
    return this.streamsOf(id).flatMap((one) => this.load(signIns, signInStream(one)).devices);
  }

  /** As whom somebody has signed in with a browser: the person, or the identity that is the person's since. */
  signedInAs(id: string, signIn: string): string {
    return (
      this.streamsOf(id).find((one) =>
        this.load(signIns, signInStream(one)).devices.some((device) => device.signIn === signIn),
      ) ?? id
    );
  }

  private streamsOf(id: string): readonly string[] {
    const { identity } = this.load(person, personStream(id));
    return identity === undefined || identity === id ? [id] : [id, identity];
  }

  /** Who somebody says to be whom two stewards have not recognised yet. */
  claimOf(identity: string): string | undefined {
    return this.load(person, personStream(identity)).claims?.person;
  }

  /** Whether the person is linked to this community. */
  isLinked(id: string): boolean {
    return isLinked(this.load(person, personStream(id)));
  }

  /** For filtering what is shown; undefined = the public. */
  viewerOf(id: string | undefined): Viewer {
    return viewerOf(id, this.load, instantOf(this.clock.now()));
  }

  /** Whether the person may act for the party, in whatever scope. */
  represents(id: string, party: string): boolean {
    return this.viewerOf(id).parties.includes(party);
  }
}

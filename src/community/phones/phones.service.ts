// Reads shared phones, and runs their commands with the PINs hashed.
import { randomUUID } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import { Commands, Secrets, ServiceClock, type SignedInBrowser } from '#http';
import { computeSignedCode, instantOf, Rejection, SIGN_IN_KEY, SYSTEM_ACTOR } from '#kernel';
import { CommandExecutor } from '#runtime';
import type { LoadNow } from '../directory/viewer.ts';
import { EnterPin, LockPhone, SharePhone } from './phone.commands.ts';
import { phoneStream, type PhoneEvent } from './phone.events.ts';
import { loadSharers, phoneFold, type Sharer } from './phone.ts';

@Injectable()
export class Phones {
  private readonly load: LoadNow = (fold, stream) => this.executor.folds.load(fold, stream).state;

  constructor(
    private readonly executor: CommandExecutor,
    private readonly commands: Commands,
    private readonly secrets: Secrets,
    private readonly clock: ServiceClock,
  ) {}

  sharersOf(phone: string): readonly Sharer[] {
    return loadSharers(this.load(phoneFold, phoneStream(phone)), this.load, instantOf(this.clock.now()));
  }

  /** The sign-in that this unlock opened, unless the phone has been locked or unlocked again since. */
  findUnlocked(phone: string, unlock: string | undefined): string | undefined {
    const { unlocked } = this.load(phoneFold, phoneStream(phone));
    return unlocked?.unlock === unlock ? unlocked?.signIn : undefined;
  }

  /** The key is not in the log, so a copy of the log does not let anybody try PINs. */
  hashPin(signIn: string, pin: string): string {
    return computeSignedCode(this.secrets.key(SIGN_IN_KEY), 'pin', signIn, pin);
  }

  /** @returns the id of the unlock, if the person is now using the phone */
  async add(phone: string, { person, signIn }: SignedInBrowser, pin: string, isOwner = false) {
    const fields = { phone, signIn, signedInAs: person, pinHash: this.hashPin(signIn, pin), isOwner };
    const last = await this.run(Object.assign(new SharePhone(), fields), person, ['AlreadyOnPhone']);
    return last?.type === 'PhoneUnlocked' ? last.data.unlock : undefined;
  }

  /** @returns what came of it, or undefined if the PIN was not checked */
  enterPin(phone: string, signIn: string, pin: string, pinRound: number): Promise<PhoneEvent | undefined> {
    const command = Object.assign(new EnterPin(), { phone, signIn, pinHash: this.hashPin(signIn, pin), pinRound });
    return this.run(command, SYSTEM_ACTOR, ['PinNotChecked', 'NotSignedIn']);
  }

  async lock(phone: string, unlock: string | undefined): Promise<void> {
    if (unlock) await this.run(Object.assign(new LockPhone(), { phone, unlock }), SYSTEM_ACTOR, ['NotSignedIn']);
  }

  /**
   * Each command gets a fresh id. Under a form's own key, a resend would get the first answer or a conflict, which would
   * tell whether two PINs are the same without counting a try.
   * @returns the last event, or undefined after one of the expected rejections
   */
  private async run(command: object, actor: string, expected: readonly string[]): Promise<PhoneEvent | undefined> {
    try {
      return (await this.commands.run(command, { actor, commandId: randomUUID() })).events.at(-1) as PhoneEvent;
    } catch (error) {
      if (error instanceof Rejection && expected.includes(error.name)) return undefined;
      throw error;
    }
  }
}

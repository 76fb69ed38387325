// Acts as the operator. Anyone who can read the service's secrets can sign tokens as its local issuer.
import { createFoundingLink, signInPath, type SignInLink } from '#community';
import type { Config } from '#app/config.ts';
import { SigningIssuer } from '#engine/http/signing';
import { instantOf, msOf, SIGN_IN_KEY, systemClock } from '#kernel';
import { openSecretsDirectory, SecretsMissing, type Secrets } from '#runtime';
import { EXIT, Failure } from '#app/failure.ts';
import { ignoreServiceNotReached, type ServiceClient } from './service-client.ts';

/** How long an operator token is reused, in ms. It is meant to last for one command. */
const TOKEN_LIFETIME = 300_000;
const A_DAY = 86_400_000;

export interface Token {
  readonly token: string;
  readonly expiresAt: string;
}

/** A sign-in link, relative to the service's address. */
export interface SignInPath {
  readonly path: string;
  readonly until: string;
}

export class Operator {
  private readonly issuer: SigningIssuer;
  /** Public, so that commands can decrypt personal texts. */
  readonly secrets: Secrets;
  private readonly service: ServiceClient;
  private current: { readonly token: string; readonly until: number } | undefined;

  /** @throws Failure LocalIssuerOff, SecretsMissing */
  constructor(config: Config, service: ServiceClient) {
    this.service = service;
    if (config.issuer !== undefined) {
      throw new Failure('LocalIssuerOff', `this service takes tokens of ${config.issuer}; ask there`, EXIT.usage);
    }
    try {
      this.secrets = openSecretsDirectory(config.secrets, { create: false });
      this.issuer = new SigningIssuer(this.secrets, config.namespace, config.audience);
    } catch (error) {
      if (!(error instanceof SecretsMissing)) throw error;
      throw new Failure(
        'SecretsMissing',
        `${config.secrets} holds no secrets of a service; say where its data is with --data, or name its --secrets`,
        EXIT.unreachable,
      );
    }
  }

  /** PersonId of the first founder. */
  get firstFounder(): string {
    return this.issuer.firstFounder;
  }

  async founderToken(): Promise<Token> {
    const expiresAt = instantOf((await this.now()) + A_DAY);
    return { token: await this.issuer.firstFounderToken(expiresAt), expiresAt };
  }

  /**
   * Creates a sign-in link for a locked-out person or, without `person`, for the founder. The service need not be
   * running.
   */
  async createSignInLink(person?: string): Promise<SignInPath> {
    const until = instantOf((await this.now()) + A_DAY);
    const link: SignInLink =
      person === undefined
        ? createFoundingLink(this.firstFounder, until)
        : { person, link: crypto.randomUUID(), until };
    return { path: signInPath(this.secrets.key(SIGN_IN_KEY), link), until };
  }

  /** Asks the service for a token for a linked person. @throws Failure PersonNotLinked */
  async requestTokenFor(person: string, key: string): Promise<Token> {
    return this.service.requestOrThrow<Token>({
      method: 'POST',
      path: '/tokens',
      token: await this.operatorToken(),
      key,
      body: { person },
    });
  }

  /**
   * Moves the simulated clock, and waits for everything that falls due on the way. @returns the log position afterwards
   */
  async moveClock(to: string): Promise<number> {
    const { position } = await this.service.requestOrThrow<{ readonly position: number }>({
      method: 'POST',
      path: '/clock',
      token: await this.operatorToken(),
      body: { to },
    });
    return position;
  }

  /** The token for this command's own requests. It is cached, and renewed before it expires. */
  async operatorToken(): Promise<string> {
    const now = await this.now();
    if (!this.current || this.current.until <= now)
      this.current = { token: (await this.issueOperatorToken()).token, until: now + TOKEN_LIFETIME };
    return this.current.token;
  }

  /** A new operator token, which can also be handed to other tools such as curl. */
  async issueOperatorToken(): Promise<Token> {
    const expiresAt = instantOf((await this.now()) + 2 * TOKEN_LIFETIME);
    return { token: await this.issuer.operatorToken(expiresAt), expiresAt };
  }

  private async now(): Promise<number> {
    // If no service is running, there is no simulated clock to ask.
    const simulated = await this.service.simulatedNow().catch(ignoreServiceNotReached);
    return simulated === undefined ? systemClock.now() : msOf(simulated);
  }
}

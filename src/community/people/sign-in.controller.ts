// Routes for browser sign-ins, which use a cookie instead of a bearer token.
import { Controller, Delete, Get, Post, Req, Res } from '@nestjs/common';
import type { FastifyReply, FastifyRequest } from 'fastify';
import {
  Acknowledgement,
  Acting,
  Answers,
  BrowserSessions,
  Command,
  Commands,
  Creates,
  Describes,
  ForIdentified,
  ForLinkedPersons,
  instant,
  objectOf,
  Rejects,
  Viewing,
} from '#http';
import { Standing } from './standing.service.ts';
import { SignIn, SignOut } from './sign-in.commands.ts';
import { signInRejections, type Device, type SignInEvent } from './sign-in.ts';
import type { Somebody } from '../directory/viewer.ts';

type SignedIn = Extract<SignInEvent, { type: 'SignedIn' }>;

const deviceSchema = objectOf<Pick<Device, 'signIn' | 'since' | 'expiresAt' | 'device'>, 'device'>(
  {
    signIn: { type: 'string', format: 'uuid' },
    since: instant('When the browser signed in.'),
    expiresAt: instant('When the sign-in expires, unless the browser is used before then.'),
  },
  { device: { type: 'string', description: 'A name for the device, such as "Firefox on Android".' } },
);

@Controller('sign-ins')
export class SignInController {
  constructor(
    private readonly commands: Commands,
    private readonly standing: Standing,
    private readonly browsers: BrowserSessions,
  ) {}

  @Post()
  @ForIdentified()
  @Describes(
    'Sign a browser in',
    'Sets a cookie that lasts as long as a token and renews itself while it is in use, until you sign out.',
  )
  @Creates()
  @Rejects('NotOnesSignIn', 'PhoneIsShared')
  async signIn(
    @Command(SignIn) command: SignIn,
    @Acting() acting: Acting,
    @Req() request: FastifyRequest,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<Acknowledgement> {
    if (this.browsers.readPhoneCookie(request)) throw signInRejections.PhoneIsShared();
    const ack = await this.commands.run(command, acting);
    void reply.header('set-cookie', this.browsers.signInCookieHeader(request, ack.dataOf<SignedIn>('SignedIn')));
    return ack;
  }

  @Get()
  @ForLinkedPersons()
  @Describes('List the browsers you are signed in on')
  @Answers('SignedInDevice', deviceSchema, 'list')
  list(@Viewing() { person }: Somebody) {
    return this.standing
      .devicesOf(person)
      .map(({ signIn, since, expiresAt, device }) => ({ signIn, since, expiresAt, device }));
  }

  @Delete(':signIn')
  @ForIdentified()
  @Describes('Sign a browser out', 'Its cookie stops working on every replica.')
  @Rejects('NotSignedIn')
  signOut(@Command(SignOut) command: SignOut, @Acting() acting: Acting): Promise<Acknowledgement> {
    return this.commands.run(command, acting);
  }
}

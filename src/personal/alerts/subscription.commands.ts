// Commands that switch push messages on and off for one device.
import { IsIn, IsString, IsUUID, MaxLength, Matches, ValidateBy } from 'class-validator';
import { LANGUAGES, type Language } from '#messages';
import { Personal } from '#runtime';
import { Doc, Optional } from '#validation';
import { isPublicHttps } from '#outbound';
import { isPushKey } from './push-key.ts';

const Satisfies = (holds: (text: string) => boolean, what: string): PropertyDecorator =>
  ValidateBy({
    name: holds.name,
    validator: {
      validate: (value: unknown) => typeof value === 'string' && holds(value),
      defaultMessage: () => `$property must be ${what}`,
    },
  });

abstract class BrowserSubscription {
  @Doc('The subscription’s endpoint: an HTTPS URL with a public host name. Stored encrypted, and never shown.')
  @IsString()
  @MaxLength(2048)
  @Satisfies(isPublicHttps, 'an https URL with a public host name')
  @Personal()
  readonly endpoint!: string;

  @Doc('The subscription’s public key, in base64url. Stored encrypted, and never shown.')
  @IsString()
  @Satisfies(isPushKey, 'an uncompressed P-256 public key in base64url')
  @Personal()
  readonly p256dh!: string;

  @Doc('The subscription’s authentication secret: 16 bytes in base64url. Stored encrypted, and never shown.')
  @Matches(/^[\w-]{22}(==)?$/)
  @Personal()
  readonly auth!: string;
}

export class SwitchPushOn extends BrowserSubscription {
  @Doc('Id of the browser’s sign-in. The subscription replaces an earlier one for it, and ends when it is signed out.')
  @Optional()
  @IsUUID()
  readonly signIn?: string;

  @Doc('The language of the messages, unless you have chosen one for your notices.')
  @Optional()
  @IsIn(LANGUAGES)
  readonly language?: Language;
}

export class RenewPush extends BrowserSubscription {
  @Doc('Id of the sign-in of the browser whose subscription has changed.')
  @IsUUID()
  readonly signIn!: string;
}

export class SwitchPushOff {
  @Doc('Id of the subscription.')
  @IsUUID()
  readonly subscription!: string;
}

/** Sent by the service when a push service says that a subscription is gone. */
export class DropSubscription {
  readonly person!: string;
  readonly subscription!: string;
}

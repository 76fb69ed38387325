// The community area's part of `WebModule`: its pages and forms, and the providers that only they inject.
import { AccessKeyPages } from './access-keys/access-keys.controller.ts';
import { CharterPages } from './charter/charter.controller.ts';
import { FoundingPages } from './founding/founding.controller.ts';
import { MemberStandingPages } from './membership/member.controller.ts';
import { MemberPages } from './membership/members.controller.ts';
import { membershipForms } from './membership/membership.forms.tsx';
import { SuspensionPages } from './membership/suspension.controller.ts';
import { PartyPages } from './parties/parties.controller.ts';
import { partyForms } from './parties/party.forms.ts';
import { AccountPages } from './people/account.controller.ts';
import { InvitationPages } from './people/invitations.controller.ts';
import { JoiningPages } from './people/joining.controller.ts';
import { RelinkingPages } from './people/relinking.controller.ts';
import { SignInMailer } from './people/sign-in-mailer.ts';
import { SignInPages } from './people/sign-in.controller.ts';
import { BrowserSignIns } from './phones/browser-sign-ins.ts';
import { PhonePages } from './phones/phone.controller.ts';
import { PhoneSettingsPages } from './phones/settings.controller.ts';
import { ClaimPages } from './register/claim.controller.ts';
import { ImportPages } from './register/import.controller.ts';
import { LetterPages } from './register/letters.controller.ts';
import { RegisterPages } from './register/register.controller.ts';

export const communityPages = {
  controllers: [
    AccessKeyPages,
    CharterPages,
    FoundingPages,
    MemberPages,
    MemberStandingPages,
    SuspensionPages,
    ...membershipForms,
    PartyPages,
    ...partyForms,
    AccountPages,
    InvitationPages,
    JoiningPages,
    RelinkingPages,
    SignInPages,
    PhonePages,
    PhoneSettingsPages,
    RegisterPages,
    ImportPages,
    LetterPages,
    ClaimPages,
  ],
  providers: [SignInMailer, BrowserSignIns],
};

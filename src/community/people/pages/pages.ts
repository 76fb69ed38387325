// Registers the pages for signing in, joining, members and parties.
import type { FeaturePages } from '#web/feature-pages.ts';
import { AccountPages } from './account.controller.ts';
import { CalendarPages } from '#personal/my-page/pages/calendar.controller.ts';
import { SignInMailer } from './sign-in-mailer.ts';
import { JoiningPages } from './joining.controller.ts';
import { MemberStandingPages } from '../../membership/pages/member.controller.ts';
import { MemberPages } from '../../membership/pages/members.controller.ts';
import { membershipForms } from '../../membership/pages/membership.forms.ts';
import { MyPages } from '#personal/my-page/pages/my-page.controller.ts';
import { PartyPages } from '../../parties/pages/parties.controller.ts';
import { partyForms } from '../../parties/pages/party.forms.ts';
import { RecordPages } from '#personal/notices/pages/records.controller.ts';
import { RelinkingPages } from './relinking.controller.ts';
import { SignInPages } from './sign-in.controller.ts';
import { SuspensionPages } from '../../membership/pages/suspension.controller.ts';
import { peopleTasks } from './tasks.ts';
import { TestLetters } from '#personal/notices/pages/test-letter.controller.ts';

export const peoplePages: FeaturePages = {
  routes: [
    AccountPages,
    CalendarPages,
    JoiningPages,
    MemberPages,
    MemberStandingPages,
    MyPages,
    PartyPages,
    RecordPages,
    RelinkingPages,
    SignInPages,
    SuspensionPages,
    TestLetters,
    ...membershipForms,
    ...partyForms,
  ],
  providers: [SignInMailer],
  tasks: peopleTasks,
};

// Forms for your own membership, for correcting a name, and for reporting that a member is gone.
import { ApplyAnew, LeaveCommunity, MoveStriking } from '#community/membership/standing.commands.ts';
import { CorrectName } from '#community/people/naming.commands.ts';
import { awaitsFirstIdentity, officesAmongRoles, readPersonName, type Office } from '#community';
import { renderLoansOf } from '#web/pages/custody/loans/loan-section.tsx';
import { renderOutstandingPay } from '#web/pages/custody/paydays/outstanding.tsx';
import { notFound } from '#http';
import { commandForm } from '#web/command-form/command-form.ts';
import { ButtonLink } from '#web/kit/button-link.tsx';
import type { Visit } from '#web/visit.ts';
import { roleTitleOf, successorPath } from './held-role.tsx';

export const myPageSubject = ({ words }: Visit) => ({ title: words.frame.me, href: '/my-page' });

function loadPersonSubject(visit: Visit) {
  const { people, viewer, open } = visit;
  const { person = '' } = visit.params;
  const name = readPersonName(people, person, viewer, open) ?? notFound('person', person);
  return { name, title: visit.name(person), href: person === viewer.person ? '/my-page' : `/members/${person}` };
}

/** A form that is being sent shows no page, and so need not wait for a payday to be worked out. */
async function renderOpenMatters(visit: Visit, person = '') {
  const isBeingSent = visit.submittedNames.length > 0 && !visit.refused;
  return [
    isBeingSent ? null : await renderOutstandingPay(visit, person, 'leaving'),
    await renderLoansOf(visit, person, visit.words.custody.loans.list.leaving),
  ];
}

/** Offers an election for each role that the reader is about to give up. */
export function renderSuccessorOffers(visit: Visit, roles: readonly Office[]) {
  if (!visit.viewer.member) return [];
  const { successor } = visit.words.standing.member;
  return roles.map((role) => (
    <p class="acts">
      <ButtonLink variant="secondary" href={successorPath(role)}>
        {roles.length === 1 ? successor : `${successor}: ${roleTitleOf(visit, role)}`}
      </ButtonLink>
    </p>
  ));
}

const resignationForm = commandForm(LeaveCommunity, {
  path: 'membership/resignation',
  subject: async (visit) => ({
    ...myPageSubject(visit),
    details: [
      renderSuccessorOffers(visit, officesAmongRoles(visit.viewer)),
      await renderOpenMatters(visit, visit.viewer.person),
    ],
  }),
  text: (words) => words.membership.resign,
});

const applicationForm = commandForm(ApplyAnew, {
  path: 'membership/application',
  subject: myPageSubject,
  text: (words) => words.membership.apply,
});

const nameForm = commandForm(CorrectName, {
  path: 'persons/:person/name',
  subject: loadPersonSubject,
  text: (words) => words.membership.rename,
  saved: ({ name }) => ({ name }),
  sample: ({ name }) => ({ name }),
});

const strikingForm = commandForm(MoveStriking, {
  path: 'members/:person/striking',
  subject: async (visit) => ({
    ...loadPersonSubject(visit),
    details: await renderOpenMatters(visit, visit.params['person']),
  }),
  text: (words) => words.standing.gone,
  pickers: {
    because: (visit) =>
      Object.entries(visit.words.standing.gone.fields.because.options)
        .filter(([reason]) => reason !== 'left' || awaitsFirstIdentity(visit.people, visit.params['person'] ?? ''))
        .map(([id, name]) => ({ id, name })),
  },
  sample: () => ({ because: 'moved-away' as const }),
  next: ({ person }) => `/members/${person}`,
});

export const membershipForms = [resignationForm, applicationForm, nameForm, strikingForm];

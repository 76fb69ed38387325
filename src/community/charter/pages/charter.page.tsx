// The charter page: its agreed text, and each rule in plain sentences.
import type { CommunityShown, Rules } from '#community';
import { Section } from '#web/kit/section.tsx';
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import { describeCharterRule } from './sentences.ts';

export const RULE_GROUPS = {
  deciding: ['sponsors', 'reading', 'voting', 'decision', 'earlyClose', 'showOfHands', 'emergency'],
  ballots: ['privacy', 'canvass', 'delegation', 'objections', 'lateSwing', 'outage'],
  aftermath: ['contest', 'disputes', 'timelock', 'veto'],
  members: ['admission', 'membershipBeforeFreeze', 'roleMinimum', 'invitation', 'token'],
  yard: ['largeDifference', 'corroborations', 'holds'],
  chronicle: ['privateDecisions', 'publicity'],
} as const satisfies Record<string, readonly (keyof Rules)[]>;

export function CharterPage({ visit, community }: { readonly visit: Visit; readonly community: CommunityShown }) {
  const { charter } = visit.words;
  const mayPropose = visit.viewer.member && !visit.isPast;
  return (
    <div class="charter">
      <h1>
        <b>{charter.of({ name: community.name })}</b>
      </h1>
      <UserText class="big">“{community.charterText}”</UserText>
      <p class="soft">{charter.howToChange}</p>
      {(Object.keys(RULE_GROUPS) as (keyof typeof RULE_GROUPS)[]).map((group) => (
        <Section title={charter.groups[group]}>
          {RULE_GROUPS[group].map((rule) => (
            <div class="rule" id={rule}>
              <h3 id={`${rule}-name`}>{charter.rules[rule]}</h3>
              <p>{describeCharterRule(visit, community.rules, rule)}</p>
              {mayPropose && (
                <a href={`/charter/rules/${rule}`} aria-describedby={`${rule}-name`}>
                  {charter.propose}
                </a>
              )}
            </div>
          ))}
        </Section>
      ))}
    </div>
  );
}

// The charter page: its agreed text, and each of its settings in plain sentences.
import type { CommunityShown, Rules } from '#community';
import type { ProposalRow } from '#governance';
import { startingPointPath } from '#web/pages/governance/proposals/proposing/starts.tsx';
import { CHARTER_SUBJECT } from '#history/record';
import { Headline } from '#web/kit/headline.tsx';
import { WhatChanged } from '#web/kit/two-days.tsx';
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import { describeCharterRule, isRuleOff } from './sentences.ts';

export const RULE_GROUPS = {
  deciding: [
    'council',
    'sponsors',
    'reading',
    'voting',
    'decision',
    'earlyClose',
    'roomVotes',
    'showOfHands',
    'emergency',
  ],
  ballots: ['privacy', 'canvass', 'enteredBallots', 'delegation', 'objections', 'lateSwing', 'outage'],
  aftermath: ['contest', 'disputes', 'timelock', 'veto'],
  members: ['admission', 'membershipBeforeFreeze', 'roleMinimum', 'invitation', 'token', 'recovery'],
  yard: ['largeDifference', 'corroborations', 'holds'],
  chronicle: ['privateDecisions', 'publicity'],
} as const satisfies Record<string, readonly (keyof Rules)[]>;

interface Props {
  readonly visit: Visit;
  readonly community: CommunityShown;
  readonly idea: ProposalRow | undefined;
}

interface GroupProps extends Props {
  readonly title: string;
  readonly rules: readonly (keyof Rules)[];
  readonly isOpen?: boolean;
}

function ChangeLink({ visit, setting, href }: Pick<Props, 'visit'> & Readonly<Record<'setting' | 'href', string>>) {
  if (!visit.viewer.member || visit.isPast) return null;
  const { charter } = visit.words;
  return (
    <a href={href} aria-label={charter.propose({ setting })}>
      {charter.changeIt}
    </a>
  );
}

/** Other pages link to a setting by its id. Browsers open the fold that holds it. */
function SettingsFold({ visit, community, idea, title, rules, isOpen }: GroupProps) {
  if (rules.length === 0) return null;
  const { charter } = visit.words;
  return (
    <section class="fold">
      <details open={isOpen}>
        <summary>
          <h2>{title}</h2>
        </summary>
        {rules.map((rule) => (
          <div class="setting" id={rule}>
            <h3>{charter.rules[rule]}</h3>
            <p>{describeCharterRule(visit, community.rules, rule)}</p>
            <ChangeLink
              visit={visit}
              setting={charter.rules[rule]}
              href={`/charter/rules/${rule}${idea ? `?idea=${idea.key}` : ''}`}
            />
          </div>
        ))}
      </details>
    </section>
  );
}

export function CharterPage(props: Props) {
  const { visit, community, idea } = props;
  const { charter, people } = visit.words;
  const groups = Object.keys(RULE_GROUPS) as (keyof typeof RULE_GROUPS)[];
  const isOff = (rule: keyof Rules): boolean => isRuleOff(community.rules, rule);
  const [its, says] = charter.headline({ name: community.name });
  return (
    <div class="charter">
      <Headline
        detail={idea ? charter.forIdea({ title: idea.title }) : charter.explained}
        actions={!idea && <WhatChanged visit={visit} about={CHARTER_SUBJECT} />}
      >
        {its} <b>{says}</b>
      </Headline>
      <section class="setting" id="text">
        <h2>{charter.text.title}</h2>
        <UserText class="big">{people.said({ text: community.charterText })}</UserText>
        <ChangeLink
          visit={visit}
          setting={charter.text.title}
          href={startingPointPath('change-charter-text', idea?.key)}
        />
      </section>
      <section class="setting" id="name">
        <h2>{charter.name.title}</h2>
        <p>{community.name}</p>
        <ChangeLink
          visit={visit}
          setting={charter.name.title}
          href={startingPointPath('rename-community', idea?.key)}
        />
      </section>
      {groups.map((group) => (
        <SettingsFold
          {...props}
          title={charter.groups[group]}
          rules={RULE_GROUPS[group].filter((rule) => !isOff(rule))}
          isOpen={group === 'deciding'}
        />
      ))}
      <SettingsFold {...props} title={charter.off} rules={Object.values(RULE_GROUPS).flat().filter(isOff)} />
    </div>
  );
}

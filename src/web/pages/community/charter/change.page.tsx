// The form that proposes a change to one rule.
import type { CommunityShown, Rules } from '#community';
import type { ProposalRow } from '#governance';
import { startingPointPath } from '#web/pages/governance/proposals/proposing/starts.tsx';
import { Field, ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { describeCharterRule } from './sentences.ts';
import { rulesFormLabels, SettingFields, type RulesForm } from './settings.tsx';

interface Props {
  readonly visit: Visit;
  readonly community: CommunityShown;
  readonly rule: keyof Rules;
  readonly form: RulesForm;
  /** A title for the proposal, if there is a better one than the rule's name. */
  readonly title: string | undefined;
  readonly idea: ProposalRow | undefined;
  /** A failed change that is being proposed again. */
  readonly earlier: ProposalRow | undefined;
}

function ChangeForm({ visit, community, rule, form, title, idea, earlier }: Props) {
  const { change, rules } = visit.words.charter;
  const text = idea ?? earlier;
  return (
    <PostForm action={visit.path}>
      <ErrorSummary
        visit={visit}
        labels={{ ...rulesFormLabels(visit, form), title: change.title, prose: change.why }}
      />
      <input type="hidden" name="writtenAgainst:number" value={community.charterRevision} />
      {idea && <input type="hidden" name="idea" value={idea.key} />}
      <Section title={change.instead}>
        <SettingFields visit={visit} form={form} />
      </Section>
      <Field
        visit={visit}
        name="title"
        label={change.title}
        publicWhen="decision"
        value={text?.title ?? title ?? change.titled({ rule: rules[rule] })}
        required
      />
      <Field
        visit={visit}
        name="prose"
        label={change.why}
        publicWhen="decision"
        value={text?.prose}
        rows={3}
        required
      />
      <p class="consequence">{change.consequence}</p>
      <div class="acts">
        <button class="btn">{change.submit}</button>
        <a href={`${startingPointPath('change-rules', idea?.key)}#${rule}`}>{visit.words.form.cancel}</a>
      </div>
    </PostForm>
  );
}

export function RuleChangePage(props: Props) {
  const { visit, community, rule } = props;
  const { charter } = visit.words;
  return (
    <div class="slim">
      <Headline
        detail={
          <>
            <b>{charter.change.now}</b> {describeCharterRule(visit, community.rules, rule)}
          </>
        }
      >
        <b>{props.title ?? charter.rules[rule]}</b>
      </Headline>
      {visit.viewer.member ? <ChangeForm {...props} /> : <p class="big">{charter.change.membersOnly}</p>}
    </div>
  );
}

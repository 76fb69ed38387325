// On Today: a new member's welcome, the founders' checklist, and the warning that no email goes out.
import type { ComponentChildren } from 'preact';
import { after } from '#kernel';
import { ActionButton } from '#web/kit/action-button.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Badge, List, ListItem } from '#web/kit/list.tsx';
import type { Visit } from '#web/visit.ts';
import type { NextStep } from './guide.ts';
import { isHidden, type HintName } from './hints.ts';

const WELCOME_FOR = { days: 30 };

function renderHint(visit: Visit, hint: HintName, title: string, content: ComponentChildren) {
  if (isHidden(visit, hint)) return null;
  return (
    <section class="tip">
      <h2 id={hint}>{title}</h2>
      {content}
      <ActionButton action={`/today/hints/${hint}/end`} variant="link" aria-describedby={hint}>
        {visit.words.today.hide}
      </ActionButton>
    </section>
  );
}

export function renderWelcome(visit: Visit) {
  const { as, admittedAt } = visit.people.member.get(visit.viewer.person ?? '') ?? {};
  if (as === 'founder' || !admittedAt || after(admittedAt, WELCOME_FOR) < visit.now) return null;
  const { welcome } = visit.words.today;
  return renderHint(
    visit,
    'welcome',
    welcome.title({ name: visit.community?.name ?? '' }),
    <>
      <p>{welcome.about}</p>
      <List>
        <ListItem href="/charter" title={visit.words.today.readCharter} />
        <ListItem href="/protocols" title={welcome.protocols} />
        <ListItem href="/my-page" title={welcome.contact} />
      </List>
    </>,
  );
}

/** `isMain`: whether its first button is the page's main one. */
export function renderChecklist(visit: Visit, steps: readonly NextStep[], isMain: boolean) {
  if (steps.length === 0) return null;
  const { guide } = visit.words.today;
  const first = steps.find(({ isDone, needs, isUnderWay }) => !isDone && !needs && !isUnderWay);
  function renderStep(one: NextStep) {
    const { title, about, act } = guide.steps[one.step];
    if (one.isDone)
      return (
        <ListItem title={title}>
          <Badge tone="good">{guide.done}</Badge>
        </ListItem>
      );
    if (one.isUnderWay) return <ListItem title={<b>{title}</b>} detail={<a href={one.href}>{guide.underWay}</a>} />;
    return (
      <ListItem title={<b>{title}</b>} detail={one.needs ? guide.needs[one.needs] : about}>
        {!one.needs && (
          <ButtonLink variant={isMain && one === first ? 'primary' : 'secondary'} href={one.href}>
            {act}
          </ButtonLink>
        )}
      </ListItem>
    );
  }
  return renderHint(visit, 'checklist', guide.title, <List>{steps.map(renderStep)}</List>);
}

export function renderNoEmailHint(visit: Visit) {
  const { post } = visit.words.joining;
  return renderHint(visit, 'no-email', post.nowhere, <p>{post.so}</p>);
}

// "Who is using this phone?" Whoever holds the phone may see the names of those who share it.
import { isSameName, tellApart } from '#engine/kernel/names';
import type { PhoneUser, SharedPhone } from '#http';
import { PostForm } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { sortByName } from '#web/kit/order.ts';
import type { Shown } from '#web/pages.ts';
import type { Visit } from '#web/visit.ts';
import { returnToQuery } from '../people/account.ts';
import { deviceNumberOf } from '../people/device-number.ts';

type OnPhone = Pick<PhoneUser, 'person' | 'claims'>;

/** A locked phone knows no other members, so only the namesakes on it are told apart. */
export function nameOnPhone({ people, open, words, phone }: Visit, user: OnPhone): string {
  const idOf = ({ person, claims }: OnPhone): string => claims ?? person;
  const readName = (id: string): string => {
    const sealed = people.person.get(id)?.name;
    return (sealed && open(sealed)) || words.people.member;
  };
  const name = readName(idOf(user));
  const namesakes = (phone?.users ?? []).map(idOf).filter((id) => isSameName(readName(id), name));
  return tellApart(name, idOf(user), namesakes);
}

function describeWait(visit: Visit, identity: string, claims: string): string {
  const { from, unconfirmed } = visit.words.phone.names;
  const effectiveAt = visit.people.relinking.get(claims)?.effectiveAt;
  return effectiveAt
    ? from({ when: visit.formatDayAndTime(effectiveAt) })
    : unconfirmed({ number: deviceNumberOf(identity).replace(' ', '\u00a0') });
}

export function describeNamesPage(visit: Visit, { users, active }: SharedPhone, to: string, why?: string): Shown {
  const { who, names: words } = visit.words.phone;
  const { claim } = visit.words.register;
  const named = sortByName(users.map((user) => ({ ...user, name: nameOnPhone(visit, user) })));
  const main = (
    <div class="slim">
      {visit.query['voted'] !== undefined && !active && (
        <p class="meanwhile voted" role="status">
          <b>{visit.query['voted'] === 'before' ? words.votedBefore : words.voted}</b>
        </p>
      )}
      <Headline detail={why}>
        <b>{who}</b>
      </Headline>
      {/* Choosing another name locks the phone, so that Back does not lead to the last person's pages. */}
      <PostForm action="/phone/lock" class="sharers">
        {named.map(({ person, claims, name, isOwner }) =>
          person === active?.person ? (
            <a href={to}>
              <b>{name}</b> <small>{words.active}</small>
            </a>
          ) : (
            <button name="to" value={`/phone/people/${person}${returnToQuery(to)}`}>
              <b>{name}</b> <small>{claims ? describeWait(visit, person, claims) : isOwner && words.owner}</small>
            </button>
          ),
        )}
      </PostForm>
      <details class="apart">
        <summary>{words.missing}</summary>
        <p>{words.howToAdd}</p>
        <p>
          {claim.haveLetter} <a href="/letter">{claim.enterCode}</a>
        </p>
      </details>
    </div>
  );
  return { title: who, alone: true, refreshesItself: true, main };
}

// Serves Show elsewhere, and the stewards' pages for screen links and read keys.
import { Controller } from '@nestjs/common';
import { communityRejections } from '#community';
import {
  Acting,
  Command,
  Commands,
  edgeRejections,
  ForLinkedPersons,
  notFound,
  PublicUrl,
  SeeOther,
  type Html,
} from '#http';
import { maySee } from '#kernel';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { shareableOriginOf } from '../people/shareable-origin.ts';
import { CreateAccessKey, RevokeAccessKey, TakeOverAccessKey } from '#community/access-keys/access-key.commands.ts';
import { accessKeyRejections, READING_KINDS, type AccessKeyCreated } from '#community/access-keys/access-key.ts';
import { listAccessKeys, type ListedAccessKey } from '#community/access-keys/access-keys.queries.ts';
import { CommunityKeys } from '#community/access-keys/access-keys.service.ts';
import { accessKeysView } from '#community/access-keys/access-keys.view.ts';
import { ElsewherePage } from './elsewhere.page.tsx';
import { listPathOf, NewKeyPage, RevocationPage, SecretPage, TakeoverPage } from './key.page.tsx';

const PATH = '/access-keys';

/** Where to send a reader who cannot use a steward's form now. @throws Rejection StewardRequired */
function redirectFromForm(visit: Visit): SeeOther | undefined {
  if (visit.viewer.person === undefined) return new SeeOther(visit.signInPath);
  if (!visit.viewer.roles.includes('steward')) throw communityRejections.StewardRequired();
  return visit.isPast ? new SeeOther(visit.to(PATH)) : undefined;
}

@Controller(PATH)
export class AccessKeyPages {
  constructor(
    private readonly commands: Commands,
    private readonly forms: Forms,
    private readonly pages: Pages,
    private readonly keys: CommunityKeys,
    private readonly site: PublicUrl,
  ) {}

  @Page('')
  async elsewhere(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    if (visit.viewer.person === undefined) return new SeeOther(visit.signInPath);
    if (!maySee(visit.viewer, ['community'])) throw edgeRejections.RoleRequired({ roles: ['member'] });
    const origin = shareableOriginOf(visit.origin, this.site);
    const main = ElsewherePage({
      visit,
      origin,
      keys: (await this.list(visit)).filter(({ kind }) => kind !== 'device'),
    });
    return this.pages.show(visit, { title: visit.words.accessKeys.title, scripts: ['copy-text'], main });
  }

  @Page('new/:kind')
  async newKey(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const { kind: asked = '' } = visit.params;
    const kind = READING_KINDS.find((one) => one === asked) ?? notFound('kind of access key', asked);
    const title = visit.words.accessKeys[kind].create;
    return redirectFromForm(visit) ?? this.pages.show(visit, { title, main: NewKeyPage({ visit, kind }) });
  }

  /** Answers with the secret instead of redirecting, so that no address ever shows it again. */
  @Form('new/:kind', 'newKey')
  @ForLinkedPersons()
  async create(
    @Command(CreateAccessKey) command: CreateAccessKey,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<Html> {
    const done = await this.commands.run(command, acting);
    const { accessKey, name } = done.dataOf<AccessKeyCreated>('AccessKeyCreated');
    const origin = shareableOriginOf(visit.origin, this.site);
    return this.pages.show(visit, {
      title: visit.words.accessKeys.title,
      scripts: ['copy-text'],
      // A live update would replace the secret with the empty form.
      refreshesItself: true,
      main: SecretPage({ visit, kind: command.kind, name, origin, secret: this.keys.secretOf(accessKey) }),
    });
  }

  @Page(':accessKey/takeover')
  async takeover(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const redirect = redirectFromForm(visit);
    if (redirect) return redirect;
    const shown = await this.requireKey(visit);
    if (shown.endsAt === null && !visit.refused) return new SeeOther(listPathOf(shown));
    const title = visit.words.accessKeys.takeover.submit;
    return this.pages.show(visit, { title, main: TakeoverPage({ visit, shown }) });
  }

  @Form(':accessKey/takeover', 'takeover')
  @ForLinkedPersons()
  takeOver(@Command(TakeOverAccessKey) command: TakeOverAccessKey, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `${PATH}#keys`);
  }

  @Page(':accessKey/revocation')
  async revocation(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const redirect = redirectFromForm(visit);
    if (redirect) return redirect;
    const shown = await this.requireKey(visit);
    return this.pages.show(visit, { title: visit.words.accessKeys.revoke, main: RevocationPage({ visit, shown }) });
  }

  @Form(':accessKey/revocation', 'revocation')
  @ForLinkedPersons()
  async revoke(
    @Command(RevokeAccessKey) command: RevokeAccessKey,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<SeeOther> {
    const key = (await this.list(visit)).find(({ accessKey }) => accessKey === command.accessKey);
    return this.forms.carryOut(command, acting, key ? listPathOf(key) : `${PATH}#keys`);
  }

  /** @throws Rejection NoSuchAccessKey */
  private async requireKey(visit: Visit): Promise<ListedAccessKey> {
    const key = (await this.list(visit)).find(({ accessKey }) => accessKey === visit.params['accessKey']);
    if (!key) throw accessKeyRejections.NoSuchAccessKey();
    return key;
  }

  private async list(visit: Visit): Promise<ListedAccessKey[]> {
    return listAccessKeys(await visit.read(accessKeysView), visit.isPast ? undefined : this.keys.recentUses);
  }
}

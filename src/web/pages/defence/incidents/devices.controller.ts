// The page of a place's devices, where a steward gives one its key.
import { Controller } from '@nestjs/common';
import { accessKeysView, assertMembersOnly, listAccessKeys, type AccessKeyCreated } from '#community';
import { CommunityKeys } from '#community/access-keys/access-keys.service.ts';
import { CreateDeviceKey } from '#defence/incidents/device.commands.ts';
import { Acting, Command, Commands, ForLinkedPersons, notFound, PublicUrl, type Html } from '#http';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { shareableOriginOf } from '#web/pages/community/people/shareable-origin.ts';
import { DeviceKeyPage, DevicesPage } from './devices.page.tsx';
import { readSites, type AlarmSite } from './sites.ts';

async function requireSite(visit: Visit): Promise<AlarmSite> {
  assertMembersOnly(visit.viewer);
  const { site = '' } = visit.params;
  return (await readSites(visit)).one(site) ?? notFound('place', site);
}

@Controller('devices')
export class DevicePages {
  constructor(
    private readonly commands: Commands,
    private readonly pages: Pages,
    private readonly keys: CommunityKeys,
    private readonly publicUrl: PublicUrl,
  ) {}

  @Page(':site')
  async list(@Visiting() visit: Visit): Promise<Html> {
    const site = await requireSite(visit);
    const keys = listAccessKeys(await visit.read(accessKeysView), visit.isPast ? undefined : this.keys.recentUses);
    const devices = keys.filter((key) => key.site !== null && site.ids.includes(key.site));
    const main = DevicesPage({ visit, site, devices });
    return this.pages.show(visit, { title: visit.words.incidents.devices.title, main });
  }

  /** Answers with the secret instead of redirecting, so that no address ever shows it again. */
  @Form(':site', 'list')
  @ForLinkedPersons()
  async create(
    @Command(CreateDeviceKey) command: CreateDeviceKey,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<Html> {
    const site = await requireSite(visit);
    const { accessKey, name } = (await this.commands.run(command, acting)).dataOf<AccessKeyCreated>('AccessKeyCreated');
    const origin = shareableOriginOf(visit.origin, this.publicUrl);
    return this.pages.show(visit, {
      title: visit.words.incidents.devices.title,
      scripts: ['copy-text'],
      // A live update would replace the secret with the empty form.
      refreshesItself: true,
      main: DeviceKeyPage({ visit, site, name, origin, secret: this.keys.secretOf(accessKey) }),
    });
  }
}

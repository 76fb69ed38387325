// Caches the alarm page from pages that link to it, so that alarm labels open offline on the member's phone.
import { cacheAlarmPage } from './alarm/copy.ts';

void cacheAlarmPage();

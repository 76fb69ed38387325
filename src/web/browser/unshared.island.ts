// For personal pages without the `live` script, which does the same.
import { leaveOnceShared } from './phone/leave-once-shared.ts';

leaveOnceShared();

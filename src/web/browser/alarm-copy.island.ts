// For pages that lead to the alarm: once a member has seen one, labels open on their phone without a network.
import { keepAlarm } from './alarm/copy.ts';

void keepAlarm();

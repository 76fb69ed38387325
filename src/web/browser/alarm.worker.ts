// Service worker that opens the alarm page offline, for any label.
import { serveCopy } from './serve-copy.ts';

serveCopy('alarm');

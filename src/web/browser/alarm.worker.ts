// Service worker that opens the alarm page offline, for any label.
import { serveOfflineCopy } from './serve-copy.ts';

serveOfflineCopy('alarm');

// Shared worker that holds one feed connection per browser and sends the log's position to every tab.
import { followLogPosition } from './feed.ts';

declare const self: { onconnect: (event: MessageEvent) => void };

const ports = new Set<MessagePort>();
let head = 0;

followLogPosition((position) => {
  head = position;
  for (const port of ports) port.postMessage(head);
});

self.onconnect = ({ ports: [port] }) => {
  if (!port) return;
  ports.add(port);
  if (head > 0) port.postMessage(head);
};

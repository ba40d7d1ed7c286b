import { preview, type Plugin } from 'vite';

/** The preview server would compress on every request, unlike a real host, so serve files as they are. */
const uncompressed: Plugin = {
  name: 'uncompressed',
  configurePreviewServer: ({ middlewares }) => {
    middlewares.use((request, _, next) => {
      delete request.headers['accept-encoding'];
      next();
    });
  },
};

/** Tests fill the storage from a picture's address. Chromium then asks for this icon, and may log a 404 too late. */
const emptyIcon: Plugin = {
  name: 'empty-icon',
  configurePreviewServer: ({ middlewares }) => {
    middlewares.use('/favicon.ico', (_, response) => response.writeHead(204).end());
  },
};

/** Serves a built site below a sub-path, since the page must run from any. */
export async function builtSite(
  headers: Record<string, string> = {},
  folder?: string,
): Promise<{ address: string; close: () => Promise<void> }> {
  const server = await preview({
    base: '/any/sub-path/',
    build: folder === undefined ? {} : { outDir: folder },
    plugins: [uncompressed, emptyIcon],
    preview: { port: 4173, strictPort: false, open: false, headers },
    logLevel: 'warn',
  });
  return { address: server.resolvedUrls!.local[0]!, close: () => server.close() };
}

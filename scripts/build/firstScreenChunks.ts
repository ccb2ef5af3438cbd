/**
 * Keeps the first screen in two chunks. With two HTML entries, the bundler would otherwise give
 * every module that a lazy screen also uses a chunk of its own, and each chunk costs a request.
 */
import type { Rolldown } from 'vite'

/** The entry scripts have side effects, so they must stay out of chunks that others import. */
const ENTRY = /(\.html|\/src\/app\/main\.ts)$/

/** Whether the named HTML file loads a module. With `lazily`, dynamic imports count too. */
function isLoadedBy(graph: Rolldown.ChunkingContext, id: string, page: string, { lazily }: { lazily: boolean }) {
  const seen = new Set([id])
  for (const module of seen) {
    if (module.endsWith(`/${page}`)) return true
    const { importers = [], dynamicImporters = [] } = graph.getModuleInfo(module) ?? {}
    for (const importer of lazily ? [...importers, ...dynamicImporters] : importers) seen.add(importer)
  }
  return false
}

export const firstScreenChunks: Rolldown.CodeSplittingOptions = {
  // The embedded view needs whatever a shared module imports, so each group is already complete.
  includeDependenciesRecursively: false,
  groups: [
    {
      name(id, graph) {
        if (ENTRY.test(id) || !isLoadedBy(graph, id, 'index.html', { lazily: false })) return null
        return isLoadedBy(graph, id, 'embed.html', { lazily: true }) ? 'shared' : 'shell'
      }
    }
  ]
}

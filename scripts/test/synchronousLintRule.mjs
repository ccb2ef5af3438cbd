// @ts-check
/** An oxlint rule that forbids async functions and dynamic imports in synchronous code. */

/** @typedef {{async?: boolean}} Node */
/** @typedef {{report: (problem: {node: Node, message: string}) => void}} Context */

/** @param {Context} context */
function create(context) {
  const reportIfAsync = (/** @type {Node} */ node) => {
    if (node.async)
      context.report({
        node,
        message: 'Core must be synchronous. Return an effect and receive its result as an input.'
      })
  }
  return {
    FunctionDeclaration: reportIfAsync,
    FunctionExpression: reportIfAsync,
    ArrowFunctionExpression: reportIfAsync,
    ImportExpression: (/** @type {Node} */ node) =>
      context.report({ node, message: 'Core must be synchronous. Use a static import.' })
  }
}

export default { meta: { name: 'quorumble' }, rules: { synchronous: { create } } }

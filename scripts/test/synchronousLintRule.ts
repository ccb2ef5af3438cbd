/** An oxlint rule that forbids async functions and dynamic imports in synchronous code. */

export type Node = { async?: boolean }

export type Context = { report: (problem: { node: Node; message: string }) => void }

function create(context: Context) {
  const reportIfAsync = (node: Node) => {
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
    ImportExpression: (node: Node) =>
      context.report({ node, message: 'Core must be synchronous. Use a static import.' })
  }
}

export default { meta: { name: 'quorumble' }, rules: { synchronous: { create } } }

package main

// The sites inside expressions: the parts of conditions, and closures.

import (
	"fmt"
	"go/ast"
	"go/token"
	"regexp"
	"slices"
)

// comparisons has the function of ../sim/probe that replaces each operator.
var comparisons = map[token.Token]string{
	token.EQL: "Equal",
	token.NEQ: "NotEqual",
	token.LSS: "Less",
	token.LEQ: "LessOrEqual",
	token.GTR: "Greater",
	token.GEQ: "GreaterOrEqual",
}

func (n *numbering) openCall(at token.Pos, function string, own *site) {
	n.insert(at, fmt.Sprintf(" %s.%s(%d, ", probe, function, own.number))
	if own.Kind == "test" {
		n.insert(at, fmt.Sprintf("%d, ", *own.Parent))
	}
}

// addCondition reports the outcome for the scope's parent, which is an if or a loop.
func (n *numbering) addCondition(condition ast.Expr, in scope) {
	n.openCall(condition.Pos(), "Condition", in.parent)
	n.insert(condition.Pos(), in.parent.call("Begins")+", ")
	n.addTests(condition, false, in)
	n.insert(condition.End(), ")")
}

func isLogical(expression ast.Expr) bool {
	binary, is := ast.Unparen(expression).(*ast.BinaryExpr)
	return is && (binary.Op == token.LAND || binary.Op == token.LOR || comparisons[binary.Op] != "")
}

// addTests gives a site to each operand of && and ||. In !(a && b), the sites are !(a) and !(b).
func (n *numbering) addTests(condition ast.Expr, isNegated bool, in scope) {
	if !n.ReadsValues {
		n.addExpressions(condition, in)
		return
	}

	condition = ast.Unparen(condition)
	if not, is := condition.(*ast.UnaryExpr); is && not.Op == token.NOT && isLogical(not.X) {
		n.addTests(not.X, !isNegated, in)
		return
	}
	binary, isBinary := condition.(*ast.BinaryExpr)
	if isBinary && comparisons[binary.Op] == "" {
		n.addTests(binary.X, isNegated, in)
		n.addTests(binary.Y, isNegated, in)
		return
	}

	own := n.add("test", condition.Pos(), condition.End(), in)
	own.Text, own.IsNegated = n.oneLine(condition), isNegated
	if isNegated {
		own.Text = "!(" + own.Text + ")"
	}

	if isBinary && fitsParameter(binary.X) && fitsParameter(binary.Y) {
		own.Names = []string{n.oneLine(binary.X), n.oneLine(binary.Y)}
		if !isNegated {
			own.Operator = binary.Op.String()
		}
		n.openCall(condition.Pos(), comparisons[binary.Op], own)
		n.replace(binary.OpPos, binary.OpPos+token.Pos(len(binary.Op.String())), ",")
	} else {
		n.openCall(condition.Pos(), "Test", own)
	}

	n.addExpressions(condition, in)
	n.insert(condition.End(), ")")
}

// fitsParameter is false for an operand that needs the other side's type.
func fitsParameter(operand ast.Expr) bool {
	for node := range ast.Preorder(operand) {
		if shift, is := node.(*ast.BinaryExpr); is && shift.Op == token.SHL {
			return false
		}
	}
	return !slices.Contains([]string{"nil", "MaxUint", "MaxUint64"}, lastName(ast.Unparen(operand)))
}

var rpcName = regexp.MustCompile(`^"\w+\.(\w+)"$`)

// addExpressions finds the closures and the calls in a node, and the conditions that it assigns or returns.
func (n *numbering) addExpressions(root ast.Node, in scope) {
	if root == nil {
		return
	}

	var values []ast.Expr
	var started ast.Expr
	switch root := root.(type) {
	case *ast.AssignStmt:
		values = root.Rhs
	case *ast.ReturnStmt:
		values = root.Results
	case *ast.GoStmt:
		started = root.Call.Fun
	}

	ast.Inspect(root, func(node ast.Node) bool {
		if value, is := node.(ast.Expr); is && isLogical(value) && slices.Contains(values, value) {
			n.addTests(value, false, in)
			return false
		}

		switch node := node.(type) {
		case *ast.FuncLit:
			n.addClosure(node, node == started, in)
			return false
		case *ast.CallExpr:
			n.noteCall(node, in.parent)
		case *ast.BasicLit:
			if match := rpcName.FindStringSubmatch(node.Value); match != nil {
				in.parent.Handlers = withItem(in.parent.Handlers, match[1])
			}
		}
		return true
	})
}

func (n *numbering) noteCall(call *ast.CallExpr, own *site) {
	own.Calls = withItem(own.Calls, lastName(call.Fun))
	for _, argument := range call.Args {
		if name := lastName(argument); n.isFunction[name] {
			own.Calls = withItem(own.Calls, name)
		}
	}

	// A condition may write too, as in `if decoder.Decode(&rf.log) != nil`.
	own.Writes = withItem(own.Writes, pathOf(n.changedBy(call)))
}

// withItem ignores an empty item.
func withItem(set []string, item string) []string {
	if item == "" || slices.Contains(set, item) {
		return set
	}
	return append(set, item)
}

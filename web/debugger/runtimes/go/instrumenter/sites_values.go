package main

// What a statement writes, and which expressions can be read again without running any of the student's code.

import (
	"fmt"
	"go/ast"
	"go/scanner"
	"go/token"
	"slices"
	"strconv"
	"strings"
)

// oneLine is the source of an expression without its line breaks and comments.
func (f *file) oneLine(node ast.Node) string {
	source := f.source(node.Pos(), node.End())
	if !strings.Contains(source, "\n") {
		return source
	}

	var tokens scanner.Scanner
	positions := token.NewFileSet().AddFile("", -1, len(source))
	tokens.Init(positions, []byte(source), nil, 0)

	line, end := "", 0
	for {
		at, kind, text := tokens.Scan()
		if kind == token.EOF {
			return line
		}
		if text == "\n" {
			continue
		}
		if text == "" {
			text = kind.String()
		}
		if positions.Offset(at) > end {
			line += " "
		}
		line, end = line+text, positions.Offset(at)+len(text)
	}
}

// isPure says whether evaluating the expression once more changes nothing. Even making a map changes a simulated run.
func (n *numbering) isPure(expression ast.Expr) bool {
	if expression == nil {
		return false
	}

	for node := range ast.Preorder(expression) {
		isPure := true
		switch node := node.(type) {
		case *ast.FuncLit, *ast.MapType:
			isPure = false
		case *ast.BasicLit:
			isPure = !strings.Contains(node.Value, "\n")
		case *ast.UnaryExpr:
			isPure = node.Op != token.ARROW
		case *ast.CompositeLit:
			isPure = n.isStruct[lastName(node.Type)] || lastName(node.Type) == "ApplyMsg"
		case *ast.CallExpr:
			name, isName := node.Fun.(*ast.Ident)
			isPure = isName && name.Obj == nil && slices.Contains([]string{"len", "int", "int32", "int64"}, name.Name)
		}
		if !isPure {
			return false
		}
	}
	return true
}

// pathOf is "rf.log.Term" for rf.log[i].Term, and "" if the target has no name.
func pathOf(target ast.Expr) string {
	switch target := ast.Unparen(target).(type) {
	case *ast.Ident:
		if target.Name != "_" {
			return target.Name
		}
	case *ast.SelectorExpr:
		return strings.TrimPrefix(pathOf(target.X)+"."+target.Sel.Name, ".")
	case *ast.IndexExpr:
		return pathOf(target.X)
	case *ast.SliceExpr:
		return pathOf(target.X)
	case *ast.StarExpr:
		return pathOf(target.X)
	}
	return ""
}

// pointedAt is the x of &x and of (*int32)(&x), or nil.
func pointedAt(pointer ast.Expr) ast.Expr {
	if conversion, is := pointer.(*ast.CallExpr); is && len(conversion.Args) == 1 && isPointer(ast.Unparen(conversion.Fun)) {
		pointer = conversion.Args[0]
	}
	if address, is := pointer.(*ast.UnaryExpr); is && address.Op == token.AND {
		return address.X
	}
	return nil
}

// changedBy returns what a function of Go's library writes to, or nil.
func (n *numbering) changedBy(call *ast.CallExpr) ast.Expr {
	name := lastName(call.Fun)
	method, isSelector := call.Fun.(*ast.SelectorExpr)
	if len(call.Args) == 0 {
		return nil
	}

	switch {
	case !isSelector && slices.Contains([]string{"delete", "clear", "copy", "close"}, name):
		return call.Args[0]
	case isSelector && lastName(method.X) == "maps" && slices.Contains([]string{"Copy", "Insert", "DeleteFunc"}, name):
		return call.Args[0]
	case name == "Decode" || name == "Unmarshal":
		return pointedAt(call.Args[len(call.Args)-1])
	case isSelector && lastName(method.X) == "atomic" && !strings.HasPrefix(name, "Load"):
		return pointedAt(call.Args[0])
	}
	return nil
}

// The methods that change a timer, an atomic value or a sync.Map, and those that wake a goroutine.
var changingMethods = append([]string{"Reset", "Stop", "Delete", "Signal", "Broadcast"}, atomicWrites...)

func (n *numbering) writtenBy(statement ast.Stmt) (targets []ast.Expr) {
	switch statement := statement.(type) {
	case *ast.DeclStmt:
		if group := statement.Decl.(*ast.GenDecl); group.Tok == token.VAR {
			for _, spec := range group.Specs {
				for _, name := range spec.(*ast.ValueSpec).Names {
					targets = append(targets, name)
				}
			}
		}
		return targets

	case *ast.ExprStmt:
		call, isCall := statement.X.(*ast.CallExpr)
		if !isCall {
			return nil
		}
		method, isMethod := call.Fun.(*ast.SelectorExpr)
		if isMethod && slices.Contains(changingMethods, method.Sel.Name) && n.importOf(method.X) == nil {
			return []ast.Expr{method.X}
		}
		return []ast.Expr{n.changedBy(call)}
	}
	return n.targets(statement)
}

// writesOf returns the paths that a statement writes, and the expressions to read after it.
func (n *numbering) writesOf(statement ast.Stmt) (paths, values []string) {
	targets := slices.DeleteFunc(slices.Clone(n.writtenBy(statement)), func(one ast.Expr) bool { return pathOf(one) == "" })
	var indexes []string
	for _, target := range targets {
		paths = withItem(paths, pathOf(target))

		readable := n.readablePart(target, targets)
		if readable == nil {
			continue
		}
		values = withItem(values, n.oneLine(readable))
		if item, is := readable.(*ast.IndexExpr); is && isPlainName(item.Index) {
			indexes = withItem(indexes, n.oneLine(item.Index))
		}
	}

	fields := n.initializedFields(statement)
	if !n.ReadsValues {
		return append(paths, fields...), nil
	}
	return append(paths, fields...), slices.Concat(values, indexes, fields)
}

// readablePart is the target, or else the list or struct around it, or nil. After `i, a[i] = …`, a[i] may be out of range.
func (n *numbering) readablePart(target ast.Expr, written []ast.Expr) ast.Expr {
	if n.isPure(target) && !n.dependsOn(target, written) {
		return target
	}

	switch target := target.(type) {
	case *ast.IndexExpr:
		return n.readablePart(target.X, written)
	case *ast.SelectorExpr:
		return n.readablePart(target.X, written)
	}
	return nil
}

// dependsOn says whether the target may mean another variable after these have been written.
func (n *numbering) dependsOn(target ast.Expr, written []ast.Expr) bool {
	for node := range ast.Preorder(target) {
		for _, other := range written {
			if node != target && n.oneLine(node) == n.oneLine(other) {
				return true
			}
			// As in m[len(m)] = x.
			if item, is := node.(*ast.IndexExpr); is && strings.Contains(n.oneLine(item.Index), pathOf(other)) {
				return true
			}
		}
	}
	return false
}

// initializedFields has "rf.votedFor" for `rf := &Raft{votedFor: -1}`. A message's fields are exported, and are left out.
func (n *numbering) initializedFields(statement ast.Stmt) (paths []string) {
	if !isDeclaration(statement) {
		return nil
	}

	assignment := statement.(*ast.AssignStmt)
	name, value := pathOf(assignment.Lhs[0]), assignment.Rhs[0]
	if inner := pointedAt(value); inner != nil {
		value = inner
	}
	literal, isLiteral := value.(*ast.CompositeLit)
	if !isLiteral || name == "" || !n.isStruct[lastName(literal.Type)] {
		return nil
	}

	for _, element := range literal.Elts {
		if field, is := element.(*ast.KeyValueExpr); is && !token.IsExported(lastName(field.Key)) {
			paths = append(paths, name+"."+lastName(field.Key))
		}
	}
	return paths
}

// writeCalls returns what follows a statement, or "".
func (n *numbering) writeCalls(own *site, statement ast.Stmt) string {
	paths, values := n.writesOf(statement)
	own.Writes = paths
	calls := n.valuesCall(own, values)

	_, isCall := statement.(*ast.ExprStmt)
	if len(paths) == 0 || !isCall && n.assignedFields(statement) == "" {
		return calls
	}

	// The first target may be a part of a field that is known here by another name.
	base := "nil"
	if name := variableOf(n.writtenBy(statement)[0]); name != nil && name.Name != "_" && name.Obj != nil {
		base = name.Name
	}

	names := strconv.Quote("." + strings.Join(paths, ".") + ".")
	return calls + "; " + ifSearching(own.call("Changed", append([]string{names, base}, values...)...))
}

func (n *numbering) sendCalls(own *site, send *ast.SendStmt, isReadable bool) string {
	channel := pathOf(send.Chan)
	own.Writes = withItem(nil, channel)
	if !isReadable || !n.ReadsValues {
		return ""
	}

	value := n.oneLine(send.Value)
	own.Names = []string{channel}
	return own.callIfWanted("Values", value) + "; " + ifSearching(own.call("Passed", strconv.Quote(channel), value))
}

func ifSearching(call string) string { return fmt.Sprintf("if %s.Searches() { %s }", probe, call) }

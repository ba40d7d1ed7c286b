package main

import (
	"fmt"
	"go/ast"
	"go/token"
	"slices"
	"strings"
)

// An assignment through a pointer or a slice may change any field.
const anyField = "*"

// instrument adds our calls. WebAssembly has no preemption, so each round of a loop calls us. So does each assignment to
// a field, which tells the line that has changed one of Raft's variables.
func (f *file) instrument(watchesAssignments bool) {
	for node := range ast.Preorder(f.tree) {
		f.countRounds(node)
	}
	if watchesAssignments {
		for node := range ast.Preorder(f.tree) {
			f.watchAssignments(node)
		}
	}
}

// watchHandlers makes each return of an RPC handler call us, so that a report can mark the one that rejected a request.
func (f *file) watchHandlers() {
	for _, decl := range f.tree.Decls {
		method, is := decl.(*ast.FuncDecl)
		if !is || method.Recv == nil || !method.Name.IsExported() {
			continue
		}
		if method.Type.Params.NumFields() != 2 || method.Type.Results.NumFields() != 0 {
			continue
		}
		ast.Inspect(method, func(node ast.Node) bool {
			if _, is := node.(*ast.ReturnStmt); is {
				f.insert(node.Pos(), fmt.Sprintf("playgroundLeaving(%q); ", method.Name.Name))
			}
			_, isClosure := node.(*ast.FuncLit)
			return !isClosure
		})
	}
}

func (f *file) countRounds(node ast.Node) {
	switch node := node.(type) {
	case *ast.ForStmt:
		f.countRound(node.For, node.Body.Lbrace+1)
	case *ast.RangeStmt:
		f.countRound(node.For, node.Body.Lbrace+1)
	case *ast.BranchStmt:
		if node.Tok == token.GOTO && node.Label != nil && node.Label.Obj != nil && node.Label.Obj.Pos() < node.Pos() {
			f.insert(node.Pos(), "playgroundLoop(); ")
		}
	}
}

// countRound gives the call the line of the keyword, also if the head of the loop has several lines.
func (f *file) countRound(keyword, body token.Pos) {
	if first, last := f.line(keyword), f.line(body); first == last {
		f.insert(body, " playgroundLoop();")
	} else {
		f.insert(body, fmt.Sprintf(" /*line :%d:1*/playgroundLoop();/*line :%d:1*/", first, last))
	}
}

func (f *file) watchAssignments(node ast.Node) {
	switch node := node.(type) {
	case *ast.BlockStmt:
		f.watchList(node.List)
	case *ast.CaseClause:
		f.watchList(node.Body)
	case *ast.CommClause:
		f.watchAt(node.Colon+1, " %s;", node.Comm)
		f.watchList(node.Body)
	case *ast.RangeStmt:
		f.watchAt(node.Body.Lbrace+1, " %s;", node)
	case *ast.ForStmt:
		// The condition comes after both the first and the last clause, also when it ends the loop.
		for _, clause := range []ast.Stmt{node.Post, node.Init} {
			if node.Cond == nil {
				f.watchAt(node.Body.Lbrace+1, " %s;", clause)
			} else if f.watchAt(node.Cond.Pos(), "%s && (", clause) {
				// The comparison turns a named boolean type into a plain one.
				f.insert(node.Cond.End(), ") == true")
			}
		}
	case *ast.IfStmt:
		if next, is := node.Else.(*ast.IfStmt); is {
			f.watchHeader(next, "")
		}
	}
}

func (f *file) watchList(list []ast.Stmt) {
	for _, statement := range list {
		label := ""
		for labeled, is := statement.(*ast.LabeledStmt); is; labeled, is = statement.(*ast.LabeledStmt) {
			statement, label = labeled.Stmt, labeled.Label.Name
		}
		switch statement.(type) {
		case *ast.IfStmt, *ast.SwitchStmt, *ast.TypeSwitchStmt:
			f.watchHeader(statement, label)
		case *ast.AssignStmt, *ast.IncDecStmt, *ast.ExprStmt:
			f.watchStatement(statement)
		}
	}
}

func (f *file) watchStatement(statement ast.Stmt) {
	// Without this call, the statement would be blamed for an earlier change that we have not seen.
	if f.assignedFields(statement) == anyField {
		f.insert(statement.Pos(), "playgroundAssigning(); ")
	}
	f.watchAt(statement.End(), "; %s", statement)
}

// watchHeader turns `if a.b = c; d {…}` into `{ a.b = c; CALL; if ; d {…} }`, and likewise a switch.
func (f *file) watchHeader(statement ast.Stmt, label string) {
	keyword, first := "switch", ast.Stmt(nil)
	switch statement := statement.(type) {
	case *ast.IfStmt:
		keyword, first = "if", statement.Init
	case *ast.SwitchStmt:
		first = statement.Init
	case *ast.TypeSwitchStmt:
		first = statement.Init
	}
	if f.assignedFields(first) == "" {
		return
	}
	// `break label` needs the label on a switch, so there an outer switch takes the place of the block.
	opening := "{"
	if label != "" && keyword == "switch" {
		opening = "switch { default:"
	}
	f.replace(statement.Pos(), statement.Pos()+token.Pos(len(keyword)), opening)
	f.watchStatement(first)
	f.insert(first.End(), "; "+keyword+" ")
	f.insert(statement.End(), " }")
}

// watchAt inserts the call for a statement, if that assigns to a field. The call says how far above it the statement begins.
func (f *file) watchAt(at token.Pos, format string, statement ast.Stmt) bool {
	fields := f.assignedFields(statement)
	if fields != "" {
		f.insert(at, fmt.Sprintf(format, fmt.Sprintf("playgroundAssigned(%q, %d)", fields, f.line(at)-f.line(statement.Pos()))))
	}
	return fields != ""
}

// assignedFields is ".a.b.c." for `x.a, y.b[i].c = …`, anyField for `*p = …` or `s[i] = …`, and "" if no field can change.
func (f *file) assignedFields(statement ast.Stmt) string {
	var names []string
	for _, target := range f.targets(statement) {
		fields, isIndirect := fieldsIn(target)
		if isIndirect {
			return anyField
		}
		names = append(names, fields...)
	}
	if len(names) == 0 {
		return ""
	}
	return "." + strings.Join(names, ".") + "."
}

var atomicWrites = []string{"Store", "Add", "Swap", "CompareAndSwap"}

// targets lists what a statement writes to.
func (f *file) targets(statement ast.Stmt) []ast.Expr {
	switch statement := statement.(type) {
	case *ast.AssignStmt:
		return statement.Lhs
	case *ast.IncDecStmt:
		return []ast.Expr{statement.X}
	case *ast.RangeStmt:
		return []ast.Expr{statement.Key, statement.Value}
	case *ast.ExprStmt:
		call, is := statement.X.(*ast.CallExpr)
		if !is || len(call.Args) == 0 {
			return nil
		}
		switch function := call.Fun.(type) {
		case *ast.Ident:
			if function.Name == "copy" || function.Name == "clear" {
				return []ast.Expr{&ast.IndexExpr{X: call.Args[0]}}
			}
		case *ast.SelectorExpr:
			if spec := f.importOf(function.X); spec != nil && importPath(spec) == "sync/atomic" {
				return call.Args[:1]
			} else if slices.Contains(atomicWrites, function.Sel.Name) {
				return []ast.Expr{function.X}
			}
		}
	}
	return nil
}

// fieldsIn lists the fields on the way to a target. isIndirect says that the way begins at a pointer or slice with
// another name, which may belong to any field.
func fieldsIn(target ast.Expr) (fields []string, isIndirect bool) {
	through := func(inner ast.Expr) ([]string, bool) {
		fields, isIndirect := fieldsIn(inner)
		return fields, isIndirect || len(fields) == 0
	}
	switch target := target.(type) {
	case *ast.SelectorExpr:
		fields, isIndirect = fieldsIn(target.X)
		return append(fields, target.Sel.Name), isIndirect
	case *ast.ParenExpr:
		return fieldsIn(target.X)
	case *ast.UnaryExpr:
		return fieldsIn(target.X)
	case *ast.StarExpr:
		return through(target.X)
	case *ast.IndexExpr:
		return through(target.X)
	case *ast.SliceExpr:
		return through(target.X)
	case *ast.CallExpr:
		// A conversion such as (*int32)(&rf.state), or a getter such as rf.lastEntry().
		if _, isConversion := target.Fun.(*ast.ParenExpr); isConversion && len(target.Args) == 1 {
			return fieldsIn(target.Args[0])
		}
		return nil, true
	}
	return nil, false
}

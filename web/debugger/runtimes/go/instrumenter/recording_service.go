package main

import (
	"fmt"
	"go/ast"
	"go/token"
	"path"
	"slices"
	"strings"

	"playground/names"
)

// What the recorder needs of a service above Raft: the test's calls, the lines that may change a store, and the lines
// that choose an error.

// isServiceCall recognizes the methods through which MIT's tests use a service. The lab fixes the names of their types.
func isServiceCall(method *ast.FuncDecl) bool {
	switch name := method.Name.Name; receiverType(method) {
	case "Clerk":
		return slices.Contains([]string{"Get", "Put", "Append", "Join", "Leave", "Move", "Query"}, name)
	case "ShardCtrler":
		// Up to 2024, this type is a server, whose Query is a handler.
		isQuery := name == "Query" && method.Type.Params.NumFields() == 0
		return isQuery || slices.Contains([]string{"InitConfig", "InitController", "ChangeConfigTo"}, name)
	case "Lock":
		return name == "Acquire" || name == "Release"
	case "RSM":
		return name == "Submit"
	}
	return false
}

// timeServiceCalls lets the simulation notice that a service no longer answers the test.
func (f *file) timeServiceCalls() {
	// The limit on a call is the lab's, so other programs with a Clerk do not get it.
	isOfLab := slices.ContainsFunc(f.tree.Imports, func(spec *ast.ImportSpec) bool {
		return slices.Contains([]string{"labrpc", "tester1", "kvtest1"}, path.Base(importPath(spec)))
	})
	for _, method := range f.functions() {
		if isOfLab && isServiceCall(method) {
			f.begin(method, "defer %s.SimServiceCall()()", simRuntime)
		}
		if f.tree.Name.Name == "labrpc" && receiverType(method) == "ClientEnd" {
			f.watchReplies(method)
		}
	}
}

// watchReplies edits the method of labrpc that gets the encoded reply. No poll is delayed unless its replies are seen.
func (f *file) watchReplies(method *ast.FuncDecl) {
	if !slices.Contains(fieldNames(method.Type.Params), "svcMeth") {
		return
	}
	for node := range ast.Preorder(method.Body) {
		if field, is := node.(*ast.SelectorExpr); is && lastName(field.X) == "rep" && field.Sel.Name == "reply" {
			f.begin(method, "%s.SimDelayPoll(svcMeth)", simRuntime)
			f.insert(field.Pos(), simRuntime+".SimReplied(svcMeth, ")
			f.insert(field.End(), ")")
			return
		}
	}
}

// isServicePackage is false for the lab's own packages.
func isServicePackage(name string) bool {
	ofLab := []string{"labgob", "tester", "sockrpc", "demux", "kvtest", "porcupine", "models", "linearizability", "shardcfg", "main"}
	return !slices.Contains(ofLab, name)
}

func (f *file) recordService() {
	for _, function := range f.functions() {
		if isServiceCall(function) {
			f.recordServiceCall(function)
		}
		if receiverType(function) == "Clerk" {
			continue
		}
		for node := range ast.Preorder(function.Body) {
			for _, statement := range statementsIn(node) {
				f.recordError(statement)
				f.recordChange(statement)
			}
		}
	}
}

func (f *file) recordServiceCall(method *ast.FuncDecl) {
	arguments := append([]string{f.receiver(method), fmt.Sprintf("%q", method.Name.Name)}, f.names(method.Type.Params, "In")...)
	results := ""
	if method.Type.Results.NumFields() > 0 {
		results = "&" + strings.Join(f.names(method.Type.Results, "Out"), ", &")
	}
	f.begin(method, "defer playgroundRecorder.Invoking(%s)(%s)", strings.Join(arguments, ", "), results)
	ast.Inspect(method.Body, func(node ast.Node) bool {
		if _, isReturn := node.(*ast.ReturnStmt); isReturn {
			f.insert(node.Pos(), "playgroundRecorder.Returning(); ")
		}
		_, isClosure := node.(*ast.FuncLit)
		return !isClosure
	})
}

func statementsIn(node ast.Node) []ast.Stmt {
	switch node := node.(type) {
	case *ast.BlockStmt:
		return node.List
	case *ast.CaseClause:
		return node.Body
	case *ast.CommClause:
		return node.Body
	}
	return nil
}

func (f *file) recordChange(statement ast.Stmt) {
	mayChangeStore := false
	switch statement := statement.(type) {
	case *ast.AssignStmt:
		mayChangeStore = slices.ContainsFunc(statement.Lhs, func(target ast.Expr) bool {
			_, isVariable := target.(*ast.Ident)
			return !isVariable
		})
	case *ast.ExprStmt:
		if call, isCall := statement.X.(*ast.CallExpr); isCall {
			mayChangeStore = names.MayChangeArguments(lastName(call.Fun))
		}
	}
	if mayChangeStore {
		first, last := f.line(statement.Pos()), f.line(statement.End())
		site := fmt.Sprintf("%s/%s:%d", f.tree.Name.Name, f.name, first)
		f.insert(statement.End(), fmt.Sprintf("; playgroundRecorder.Changed(%q, %d)", site, last-first))
	}
}

// lastName is "b" for both `b` and `a.b`, and "" for other expressions.
func lastName(expression ast.Expr) string {
	switch expression := expression.(type) {
	case *ast.Ident:
		return expression.Name
	case *ast.SelectorExpr:
		return expression.Sel.Name
	}
	return ""
}

// recordError passes on a constant such as ErrWrongGroup with its value, since a reply may hold it as a number.
func (f *file) recordError(statement ast.Stmt) {
	var values []ast.Expr
	switch statement := statement.(type) {
	case *ast.AssignStmt:
		values = slices.Clone(statement.Rhs)
	case *ast.ReturnStmt:
		values = slices.Clone(statement.Results)
	case *ast.SendStmt:
		values = []ast.Expr{statement.Value}
	}
	for nth := 0; nth < len(values); nth++ {
		name := ""
		switch value := values[nth].(type) {
		case *ast.UnaryExpr:
			values = append(values, value.X)
		case *ast.CompositeLit:
			values = append(values, value.Elts...)
		case *ast.KeyValueExpr:
			values = append(values, value.Value)
		case *ast.Ident:
			name = value.Name
		case *ast.SelectorExpr:
			if f.importOf(value.X) != nil {
				name = value.Sel.Name
			}
		case *ast.BasicLit:
			if value.Kind == token.STRING {
				name = strings.Trim(value.Value, "\"`")
			}
		}
		if names.IsError(name) {
			constant := strings.Join(strings.Fields(f.source(values[nth].Pos(), values[nth].End())), "")
			f.insert(statement.Pos(), fmt.Sprintf("playgroundRecorder.ChoosingError(%q, %s); ", name, constant))
			return
		}
	}
}

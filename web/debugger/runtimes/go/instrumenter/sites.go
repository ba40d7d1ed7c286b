package main

// Numbers the functions and statements of the student's files, and makes each one call ../sim/probe.
//
// Edits at the same position keep their order. So each method opens its own call, visits what is inside, and then closes it.

import (
	"fmt"
	"go/ast"
	"go/token"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// ../instrument.ts describes a site.
type site struct {
	Kind     string   `json:"kind"`
	File     string   `json:"file"`
	Line     int      `json:"line"`
	Last     int      `json:"last"`
	Parent   *int     `json:"parent,omitempty"`
	IsElse   bool     `json:"isElse,omitempty"`
	Text     string   `json:"text,omitempty"`
	Owner    string   `json:"owner,omitempty"`
	Operator string   `json:"operator,omitempty"`
	Exit     string   `json:"exit,omitempty"`
	Writes   []string `json:"writes,omitempty"`
	Calls    []string `json:"calls,omitempty"`

	Names          []string `json:"names,omitempty"`
	NamesAtEnd     []string `json:"namesAtEnd,omitempty"`
	IsNegated      bool     `json:"isNegated,omitempty"`
	HasNoCondition bool     `json:"hasNoCondition,omitempty"`
	ReportsFirst   bool     `json:"reportsFirst,omitempty"`
	Handlers       []string `json:"handlers,omitempty"`

	number int
}

type numbering struct {
	probingRequest
	*file
	all    []*site
	isRaft bool
	// The package's functions, those of them that a go statement starts, and its structs.
	isFunction, isStarted, isStruct map[string]bool
}

// A scope is what lies around a statement.
type scope struct {
	parent   *site
	isElse   bool
	function *openFunction
	isInLoop bool
}

func (s scope) inside(parent *site) scope {
	s.parent, s.isElse = parent, false
	return s
}

type openFunction struct {
	*site
	results, closures int
	isGoroutine       bool
}

func newNumbering(files []*file, asked probingRequest) *numbering {
	n := &numbering{probingRequest: asked, isFunction: map[string]bool{}, isStarted: map[string]bool{}, isStruct: map[string]bool{}}
	if found := findMake(files); found != nil {
		n.isRaft = found.Fits
	}

	for _, f := range files {
		for name := range f.structs() {
			n.isStruct[name] = true
		}
		for _, function := range f.functions() {
			n.isFunction[function.Name.Name] = true
		}
		for node := range ast.Preorder(f.tree) {
			if start, is := node.(*ast.GoStmt); is {
				n.isStarted[lastName(start.Call.Fun)] = true
			}
		}
	}
	return n
}

func (n *numbering) add(kind string, from, to token.Pos, in scope) *site {
	added := &site{Kind: kind, File: n.name, Line: n.line(from), Last: n.line(to), IsElse: in.isElse}
	added.number = n.FirstSite + len(n.all)
	if in.parent != nil {
		added.Parent = &in.parent.number
	}

	n.all = append(n.all, added)
	return added
}

// call writes a call that takes the site's number first.
func (s *site) call(function string, args ...string) string {
	args = append([]string{strconv.Itoa(s.number)}, args...)
	return fmt.Sprintf("%s.%s(%s)", probe, function, strings.Join(args, ", "))
}

func (s *site) callIfWanted(function string, args ...string) string {
	return fmt.Sprintf("if %s { %s }", s.call("Wants"), s.call(function, args...))
}

// valuesCall returns the statement that passes these expressions, or "".
func (n *numbering) valuesCall(own *site, values []string) string {
	if len(values) == 0 || !n.ReadsValues {
		return ""
	}
	own.Names = values
	return own.callIfWanted("Values", values...)
}

func (n *numbering) addFile(f *file) {
	n.file = f
	for _, function := range f.functions() {
		own := n.add("function", function.Pos(), function.End(), scope{})
		own.Text = function.Name.Name
		own.Owner = receiverType(function)
		n.addFunction(&openFunction{site: own, isGoroutine: n.isStarted[own.Text]}, function)
	}
}

func (n *numbering) addClosure(closure *ast.FuncLit, isGoroutine bool, in scope) {
	in.function.closures++
	own := n.add("function", closure.Pos(), closure.End(), in)
	own.Text = fmt.Sprintf("%s.func%d", in.function.Text, in.function.closures)

	declaration := &ast.FuncDecl{Name: ast.NewIdent(own.Text), Type: closure.Type, Body: closure.Body}
	n.addFunction(&openFunction{site: own, isGoroutine: isGoroutine}, declaration)
}

func (n *numbering) addFunction(own *openFunction, function *ast.FuncDecl) {
	receiver := "nil"
	if function.Recv != nil && isPointer(function.Recv.List[0].Type) {
		receiver = n.receiver(function)
	}

	var results []string
	if function.Type.Results.NumFields() > 0 {
		results = n.names(function.Type.Results, "Out")
	}
	own.results = len(results)

	params := n.names(function.Type.Params, "In")
	named, pointers := namedParameters(function.Type)
	// A handler's first argument is its request, which the start of the call already shows.
	if len(pointers) > 1 {
		pointers = pointers[1:]
	}
	own.NamesAtEnd = append(slices.Repeat([]string{"return"}, len(results)), pointers...)
	atEnd := own.callIfWanted("Results", slices.Concat([]string{strconv.Itoa(len(results))}, results, pointers)...)

	start := function.Body.Lbrace + 1
	n.insert(start, n.lifeCalls(function, receiver, params, results))
	n.insert(start, fmt.Sprintf(" if %s { %s; %s; defer func() { %s; %s.Leave() }() };",
		own.call("Enters"), own.call("Enter", receiver, strconv.FormatBool(own.isGoroutine)), n.valuesCall(own.site, named), atEnd, probe))

	n.addList(function.Body.List, scope{parent: own.site, function: own})
}

func isPointer(of ast.Expr) bool {
	_, is := of.(*ast.StarExpr)
	return is
}

func namedParameters(function *ast.FuncType) (all, pointers []string) {
	for _, field := range function.Params.List {
		for _, name := range field.Names {
			if name.Name == "_" {
				continue
			}
			all = append(all, name.Name)
			if isPointer(field.Type) {
				pointers = append(pointers, name.Name)
			}
		}
	}
	return all, pointers
}

// callOfSearch matches the statements that calls.go, service.go and persister.go have added.
var callOfSearch = regexp.MustCompile(`^(\w+\.)?playground[A-Z]\w*\(`)

func (n *numbering) addList(list []ast.Stmt, in scope) {
	for _, statement := range list {
		text := strings.TrimPrefix(n.source(statement.Pos(), statement.End()), "defer ")
		if !strings.HasPrefix(text, simRuntime+".") && !callOfSearch.MatchString(text) {
			n.addStatement(statement, statement.Pos(), in)
		}
	}
}

// addStatement takes the position of the statement's label as its start, since a loop or a switch has to keep that label.
func (n *numbering) addStatement(statement ast.Stmt, start token.Pos, in scope) {
	switch statement := statement.(type) {
	case nil, *ast.EmptyStmt:
	case *ast.LabeledStmt:
		n.addStatement(statement.Stmt, start, in)
	case *ast.BlockStmt:
		n.addList(statement.List, in)
	case *ast.IfStmt:
		n.addIf(statement, in)
	case *ast.ForStmt:
		n.addFor(statement, in)
	case *ast.RangeStmt:
		n.addRange(statement, start, in)
	case *ast.SwitchStmt:
		n.addSwitch(statement, statement.Body, start, in)
	case *ast.TypeSwitchStmt:
		n.addSwitch(statement, statement.Body, start, in)
	case *ast.SelectStmt:
		n.addSwitch(statement, statement.Body, start, in)
	default:
		n.addSimple(statement, in)
	}
}

func (n *numbering) addSimple(statement ast.Stmt, in scope) {
	own := n.add("statement", statement.Pos(), endOfHead(statement), in)
	own.Exit, own.ReportsFirst = exitOf(statement), true

	before, after := own.call("Run"), ""
	switch statement := statement.(type) {
	case *ast.ReturnStmt:
		own.Names = slices.Repeat([]string{"return"}, in.function.results)
		before = own.call("Returns", strconv.Itoa(in.function.number))
	case *ast.SendStmt:
		before += "; " + n.sendCalls(own, statement, n.isPure(statement.Value))
	default:
		after = n.writeCalls(own, statement)
	}

	n.insert(statement.Pos(), before+"; ")
	n.addExpressions(statement, in.inside(own))
	if after != "" && own.Exit == "" {
		n.insert(statement.End(), "; "+after)
	}
}

// endOfHead leaves out the body of a closure.
func endOfHead(statement ast.Stmt) token.Pos {
	for node := range ast.Preorder(statement) {
		if closure, is := node.(*ast.FuncLit); is {
			return closure.Body.Lbrace
		}
	}
	return statement.End()
}

func exitOf(statement ast.Stmt) string {
	switch statement := statement.(type) {
	case *ast.ReturnStmt:
		return "return"
	case *ast.BranchStmt:
		if statement.Tok == token.GOTO {
			return "return"
		}
		if statement.Tok != token.FALLTHROUGH {
			return statement.Tok.String()
		}
	case *ast.ExprStmt:
		if call, is := statement.X.(*ast.CallExpr); is && lastName(call.Fun) == "panic" {
			return "return"
		}
	}
	return ""
}

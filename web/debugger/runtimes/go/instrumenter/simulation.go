package main

// This file prepares a package whose own tests run in virtual time. The calls that it adds go to ../sim/runtime.

import (
	"fmt"
	"go/ast"
	"go/doc"
	"go/token"
	"maps"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

type simulationRequest struct {
	// Debug turns on the package's debug switches.
	Debug bool `json:"debug"`
}

// A placedName is a name with its place.
type placedName struct {
	File string `json:"file"`
	Line int    `json:"line"`
	Name string `json:"name"`
}

type simulatedPackage struct {
	// Edited has the files that have changed, by name.
	Edited        map[string]string `json:"edited"`
	Tests         []placedName      `json:"tests"`
	NotRun        []string          `json:"notRun"`
	DebugSwitches []placedName      `json:"debugSwitches"`
	// WrittenGlobals has the assignments to package-level variables outside init and the tests.
	WrittenGlobals []placedName `json:"writtenGlobals"`
	// CalledGlobals has the calls of their methods, which may change them too.
	CalledGlobals []placedName `json:"calledGlobals"`
}

const simRuntime = "simruntime"

// simulate skips a file with a syntax error, which the compiler will report.
func simulate(sources map[string]string, asked simulationRequest) *simulatedPackage {
	answer := &simulatedPackage{
		Edited:         map[string]string{},
		Tests:          []placedName{},
		NotRun:         []string{},
		DebugSwitches:  []placedName{},
		WrittenGlobals: []placedName{},
		CalledGlobals:  []placedName{},
	}
	var files []*file
	globals := map[string]bool{}
	for _, name := range slices.Sorted(maps.Keys(sources)) {
		if parsed, err := parse(name, sources[name]); err == nil {
			files = append(files, parsed)
			for name, object := range parsed.tree.Scope.Objects {
				globals[name] = object.Kind == ast.Var
			}
		}
	}
	for _, f := range files {
		if strings.HasSuffix(f.name, "_test.go") {
			answer.Tests = append(answer.Tests, f.testFunctions("Test")...)
			answer.NotRun = append(answer.NotRun, f.examplesAndFuzzTests()...)
		} else {
			answer.WrittenGlobals = append(answer.WrittenGlobals, f.writesTo(globals)...)
			answer.CalledGlobals = append(answer.CalledGlobals, f.callsOn(globals)...)
		}
		f.timeServiceCalls()
		f.addSimulationCalls()
		if len(f.edits) > 0 {
			f.insert(f.tree.Name.End(), fmt.Sprintf("; import %s %q", simRuntime, "runtime"))
		}
		f.quietClockInPrints()
		if asked.Debug {
			answer.DebugSwitches = append(answer.DebugSwitches, f.turnOnDebugSwitches()...)
		}
		if len(f.edits) > 0 {
			answer.Edited[f.name] = f.edited()
		}
	}
	return answer
}

func (f *file) placeOfName(name *ast.Ident) placedName {
	return placedName{File: f.name, Line: f.line(name.Pos()), Name: name.Name}
}

// testFunctions follows the rule of go test: the prefix, and then anything but a lowercase letter.
func (f *file) testFunctions(prefix string) (tests []placedName) {
	for _, decl := range f.tree.Decls {
		function, is := decl.(*ast.FuncDecl)
		if !is || function.Recv != nil || function.Type.Params.NumFields() != 1 {
			continue
		}
		rest, isTest := strings.CutPrefix(function.Name.Name, prefix)
		next, _ := utf8.DecodeRuneInString(rest)
		isMain := rest == "Main" && mentions(function.Type.Params.List[0].Type, "M")
		if isTest && !unicode.IsLower(next) && !isMain {
			tests = append(tests, f.placeOfName(function.Name))
		}
	}
	return tests
}

// examplesAndFuzzTests lists what go test runs besides the tests. It only compiles an example without an output comment.
func (f *file) examplesAndFuzzTests() (names []string) {
	for _, fuzz := range f.testFunctions("Fuzz") {
		names = append(names, fuzz.Name)
	}
	for _, example := range doc.Examples(f.tree) {
		if example.Output != "" || example.EmptyOutput {
			names = append(names, "Example"+example.Name)
		}
	}
	return names
}

// writesTo finds assignments to the variables and to their fields and elements.
func (f *file) writesTo(globals map[string]bool) (writes []placedName) {
	for _, decl := range f.tree.Decls {
		function, is := decl.(*ast.FuncDecl)
		if !is || function.Recv == nil && function.Name.Name == "init" {
			continue
		}
		for node := range ast.Preorder(function) {
			var targets []ast.Expr
			switch statement := node.(type) {
			case *ast.AssignStmt:
				targets = statement.Lhs
			case *ast.IncDecStmt:
				targets = []ast.Expr{statement.X}
			}
			for _, target := range targets {
				if name := variableOf(target); f.isGlobal(name, globals) {
					writes = append(writes, f.placeOfName(name))
				}
			}
		}
	}
	return writes
}

// callsOn finds the calls of the variables' methods.
func (f *file) callsOn(globals map[string]bool) (calls []placedName) {
	for node := range ast.Preorder(f.tree) {
		if call, is := node.(*ast.CallExpr); is {
			if name := variableOf(call.Fun); f.isGlobal(name, globals) {
				calls = append(calls, f.placeOfName(name))
			}
		}
	}
	return calls
}

func (f *file) isGlobal(name *ast.Ident, globals map[string]bool) bool {
	// The parser only resolves the names that are declared in the same file.
	return name != nil && globals[name.Name] && (name.Obj == nil || name.Obj == f.tree.Scope.Lookup(name.Name))
}

// variableOf returns the a of a.b[c], or nil.
func variableOf(target ast.Expr) *ast.Ident {
	switch target := ast.Unparen(target).(type) {
	case *ast.Ident:
		return target
	case *ast.SelectorExpr:
		return variableOf(target.X)
	case *ast.IndexExpr:
		return variableOf(target.X)
	case *ast.StarExpr:
		return variableOf(target.X)
	}
	return nil
}

func (f *file) callAtStart(block *ast.BlockStmt, call string) {
	f.insert(block.Lbrace+1, " "+simRuntime+"."+call+";")
}

func (f *file) addSimulationCalls() {
	for node := range ast.Preorder(f.tree) {
		switch node := node.(type) {
		case *ast.ForStmt:
			switch {
			case countsToLimit(node):
				f.callAtStart(node.Body, "SimCount()")
			case mayPoll(node):
				f.callAtStart(node.Body, "SimPoll()")
			default:
				f.callAtStart(node.Body, "SimLoop()")
			}
		case *ast.RangeStmt:
			if countsByRange(node) {
				f.callAtStart(node.Body, "SimCount()")
			}
		case *ast.BranchStmt:
			if node.Tok == token.GOTO {
				f.insert(node.Pos(), simRuntime+".SimLoop(); ")
			}
		case *ast.CompositeLit:
			f.chargeForModelSteps(node)
		case *ast.IfStmt:
			f.quietDebugBlock(node)
		case *ast.FuncDecl:
			f.quietDebugFunction(node)
			if strings.HasPrefix(node.Name.Name, "TestSpeed") && node.Body != nil {
				f.callAtStart(node.Body, "SimStartSpeedTest()")
			}
			if call, isKnown := groupCalls[node.Name.Name]; isKnown && receiverType(node) == "config" && node.Body != nil {
				f.callAtStart(node.Body, call)
			}
			if call, isKnown := serverCalls[node.Name.Name]; isKnown && receiverType(node) == "rfsrv" && node.Body != nil {
				f.callAtStart(node.Body, fmt.Sprintf("%s(%s)", call, f.receiver(node)))
			}
			if node.Name.Name == "Kill" && receiverType(node) == "Raft" && node.Body != nil {
				f.insert(node.Body.Lbrace+1, " defer "+simRuntime+".SimAfterKill();")
			}
		}
	}
	if f.tree.Name.Name == "labrpc" {
		f.slowDownLabRPC()
	}
}

// groupCalls has the methods with which the sharded lab's tester, up to 2024, stops and starts a whole group.
var groupCalls = map[string]string{"ShutdownGroup": "SimGroupStops()", "StartGroup": "SimGroupStarts()"}

// serverCalls has the methods with which the tester of 2025 reads a Raft's applyCh, and kills its server.
var serverCalls = map[string]string{"applier": "SimReadsApplyCh", "applierSnap": "SimReadsApplyCh", "Kill": "SimKillsServer"}

// countsToLimit matches loops such as `for i := 0; i < n; i++`.
func countsToLimit(loop *ast.ForStmt) bool {
	var counter ast.Expr
	switch post := loop.Post.(type) {
	case *ast.IncDecStmt:
		counter = post.X
	case *ast.AssignStmt:
		if post.Tok == token.ADD_ASSIGN || post.Tok == token.SUB_ASSIGN {
			counter = post.Lhs[0]
		}
	}
	name, isName := counter.(*ast.Ident)
	condition, isBinary := loop.Cond.(*ast.BinaryExpr)
	return isName && isBinary && condition.Op != token.LOR && mentions(condition, name.Name)
}

// countsByRange matches `for range n` and `for i := range 1000`. Without types, `for i := range n` looks like a loop over a slice.
func countsByRange(loop *ast.RangeStmt) bool {
	switch ast.Unparen(loop.X).(type) {
	case *ast.BasicLit, *ast.BinaryExpr:
		return true
	}
	return loop.Key == nil
}

// mayPoll tells a loop that could be waiting for another goroutine or for the clock from one that computes.
func mayPoll(loop *ast.ForStmt) bool {
	if loop.Cond == nil {
		return len(loop.Body.List) == 0 || looksOutside(loop.Body)
	}
	isCounted := loop.Post != nil
	return !isCounted && (len(loop.Body.List) == 0 || looksOutside(loop.Cond))
}

// looksOutside reports whether code has a select, a receive, or a call of something that is not built in.
func looksOutside(code ast.Node) bool {
	for node := range ast.Preorder(code) {
		switch node := node.(type) {
		case *ast.SelectStmt:
			return true
		case *ast.UnaryExpr:
			if node.Op == token.ARROW {
				return true
			}
		case *ast.CallExpr:
			name, isName := node.Fun.(*ast.Ident)
			if !isName || !slices.Contains([]string{"len", "cap", "min", "max", "append", "int", "int64"}, name.Name) {
				return true
			}
		}
	}
	return false
}

// chargeForModelSteps lets time pass while Porcupine checks a history, so that its timeout can fire. Porcupine's own
// loops cannot be instrumented in Go's module cache, but each of their iterations calls the model's Step.
func (f *file) chargeForModelSteps(literal *ast.CompositeLit) {
	if literal.Type == nil || f.source(literal.Type.Pos(), literal.Type.End()) != "porcupine.Model" {
		return
	}
	for _, element := range literal.Elts {
		if field, is := element.(*ast.KeyValueExpr); is && mentions(field.Key, "Step") {
			if step, is := field.Value.(*ast.FuncLit); is {
				f.callAtStart(step.Body, "SimWork(1000)")
			}
		}
	}
}

// backOffPolling edits the loop in which labrpc checks, every 100 ms, whether a handler's server was killed. Thousands of
// handlers pile up behind a deadlock, and checking them all would use up the processor time before the hang is reported.
// So every 10 s that a handler has been stuck add 5 s to its interval.
func (f *file) backOffPolling(body *ast.BlockStmt) {
	for node := range ast.Preorder(body) {
		if call, is := node.(*ast.CallExpr); is && f.source(call.Pos(), call.End()) == "time.After(100 * time.Millisecond)" {
			f.insert(body.Lbrace+1, " simArrival := time.Now();")
			f.insert(call.Rparen, " + time.Since(simArrival)/(10*time.Second)*(5*time.Second)")
			return
		}
	}
}

// slowDownLabRPC makes the RPCs of MIT's labrpc take virtual time.
func (f *file) slowDownLabRPC() {
	for _, decl := range f.tree.Decls {
		function, is := decl.(*ast.FuncDecl)
		if !is || function.Body == nil {
			continue
		}
		if function.Name.Name == "MakeNetwork" {
			f.callAtStart(function.Body, "SimStartLab()")
		}
		switch receiverType(function) + "." + function.Name.Name {
		case "Network.processReq", "Network.ProcessReq":
			f.callAtStart(function.Body, "SimDeliverRPC()")
			f.backOffPolling(function.Body)
		case "ClientEnd.Call":
			fields := f.structs()["ClientEnd"]
			receiver, parameters := fieldNames(function.Recv), fieldNames(function.Type.Params)
			if fields != nil && receiver[0] != "" && len(parameters) == 3 && parameters[0] != "" {
				f.insert(fields.Opening+1, " simLastCall int64;")
				f.callAtStart(function.Body, fmt.Sprintf("SimPaceClient(%s, &%s.simLastCall)", parameters[0], receiver[0]))
			}
		}
	}
}

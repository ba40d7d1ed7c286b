package main

import (
	"fmt"
	"go/ast"
	"go/token"
	"strings"
)

// The recorder follows each RPC through the lab's own labrpc.

// The functions of labrpc without which a recording would mislead.
var neededOfLabrpc = []string{
	"ClientEnd.Call", "Network.Connect", "Network.Enable", "Network.AddServer", "Network.DeleteServer", "Service.dispatch",
	".MakeService",
}

// recordLabrpc returns why this labrpc cannot be recorded, or "".
func recordLabrpc(files []*file) string {
	isRecorded := map[string]bool{}
	for _, f := range files {
		for _, function := range f.functions() {
			name := receiverType(function) + "." + function.Name.Name
			isRecorded[name] = f.recordInLabrpc(name, function)
		}
	}
	for _, name := range neededOfLabrpc {
		if !isRecorded[name] {
			return "its labrpc differs from the lab's in " + strings.TrimPrefix(name, ".")
		}
	}
	return ""
}

// recordInLabrpc returns whether the function is one that we watch, and has the form that we know.
func (f *file) recordInLabrpc(name string, function *ast.FuncDecl) bool {
	params := function.Type.Params
	// The format has the receiver first, and then the parameters.
	watch := func(count int, format string) bool {
		if params.NumFields() != count {
			return false
		}
		args := []any{""}
		if function.Recv != nil {
			args[0] = f.receiver(function)
		}
		for _, param := range f.names(params, "In") {
			args = append(args, param)
		}
		f.begin(function, format, args...)
		return true
	}
	switch name {
	case "Network.Connect":
		return watch(2, "defer playgroundRecorder.Connected(%[1]s, %[2]s, %[3]s)")
	case "Network.Enable":
		return watch(2, "defer playgroundRecorder.Enabled(%[2]s, %[3]s)")
	case "Network.AddServer":
		return watch(2, "playgroundRecorder.AddingServer(%[1]s, %[2]s)")
	case "Network.DeleteServer":
		return watch(1, "defer playgroundRecorder.DeletedServer(%[1]s, %[2]s)")
	case "Network.Reliable", "Network.LongDelays", "Network.LongReordering":
		return watch(1, "defer playgroundRecorder.Set"+function.Name.Name+"(%[2]s)")
	case ".MakeService":
		return watch(1, "playgroundRecorder.MakingService(%[2]s)")
	case "ClientEnd.Call":
		if f.typesOf(function.Type.Results) != "bool" || !f.recordSending(function) {
			return false
		}
		return watch(3, "defer playgroundRecorder.Calling(%[1]s.endname, %[2]s, %[3]s, %[4]s)(&"+f.names(function.Type.Results, "Out")[0]+")")
	case "ClientEnd.Forward":
		return f.recordSending(function)
	case "Network.processReq", "Network.ProcessReq":
		return f.recordRouting(function)
	case "Server.dispatch":
		if request := requestOf(function); request != "" && mentions(function, "dispatchf") {
			f.begin(function, "defer playgroundRecorder.Delivering(%[1]s.replyCh, %[1]s.args)()", request)
		}
	case "Service.dispatch":
		return f.recordHandling(function)
	}
	return false
}

// requestOf names the parameter of type reqMsg, or is "".
func requestOf(function *ast.FuncDecl) string {
	for _, param := range function.Type.Params.List {
		if name, is := param.Type.(*ast.Ident); is && name.Name == "reqMsg" && len(param.Names) == 1 {
			return param.Names[0].Name
		}
	}
	return ""
}

// recordSending watches `req.replyCh = …`.
func (f *file) recordSending(call *ast.FuncDecl) (isFound bool) {
	for node := range ast.Preorder(call.Body) {
		assignment, is := node.(*ast.AssignStmt)
		if !is {
			continue
		}
		if field, is := assignment.Lhs[0].(*ast.SelectorExpr); is && field.Sel.Name == "replyCh" {
			f.insert(assignment.End(), fmt.Sprintf("; playgroundRecorder.Sending(%s)", f.source(field.Pos(), field.End())))
			isFound = true
		}
	}
	return isFound
}

// recordRouting watches `enabled, servername, server, … := rn.readEndnameInfo(req.endname)`.
func (f *file) recordRouting(function *ast.FuncDecl) bool {
	request := requestOf(function)
	for _, statement := range function.Body.List {
		assignment, is := statement.(*ast.AssignStmt)
		if !is || assignment.Tok != token.DEFINE || len(assignment.Lhs) < 3 || request == "" {
			continue
		}
		if _, reads := methodCall(assignment.Rhs[0], "readEndnameInfo"); reads {
			const call = "; playgroundRecorder.Routing(%[1]s.replyCh, %[2]s, %[3]s != nil)"
			f.insert(assignment.End(), fmt.Sprintf(call, request, assignment.Lhs[0], assignment.Lhs[2]))
			return true
		}
	}
	return false
}

// recordHandling watches `function.Call([]reflect.Value{receiver, args, reply})`.
func (f *file) recordHandling(function *ast.FuncDecl) bool {
	request := requestOf(function)
	for node := range ast.Preorder(function.Body) {
		call, is := methodCall(node, "Call")
		if !is || len(call.Args) != 1 || request == "" {
			continue
		}
		if values, is := call.Args[0].(*ast.CompositeLit); is && len(values.Elts) == 3 {
			handler := call.Fun.(*ast.SelectorExpr).X
			f.insert(handler.Pos(), "playgroundRecorder.Handler(")
			f.insert(handler.End(), fmt.Sprintf(", %[1]s.replyCh, %[1]s.svcMeth, %[1]s.args)", request))
			return true
		}
	}
	return false
}

// recordForwarding watches the number with which a server's process of 2026 sends an RPC to the tester. The result is false
// if the tester forwards RPCs in another way.
func recordForwarding(files []*file) bool {
	var forwards, hasSender, hasReceiver bool
	for _, f := range files {
		forwards = forwards || mentions(f.tree, "SetCall")
		for _, function := range f.functions() {
			switch receiverType(function) + "." + function.Name.Name {
			case "TesterRPC.Forward":
				if hasReceiver = f.typesOf(function.Type.Params) == "*ForwardArgs *ForwardReply"; hasReceiver {
					f.begin(function, "defer playgroundRecorder.Forwarding(%[1]s.End, %[1]s.Id)()", f.names(function.Type.Params, "In")[0])
				}
			case "DaemonSrv.forward":
				for node := range ast.Preorder(function.Body) {
					if field, is := node.(*ast.KeyValueExpr); is && f.source(field.Key.Pos(), field.Key.End()) == "Id" {
						f.insert(field.Value.Pos(), "playgroundRecorder.Numbered(")
						f.insert(field.Value.End(), ")")
						hasSender = true
					}
				}
			}
		}
	}
	return !forwards || hasSender && hasReceiver
}

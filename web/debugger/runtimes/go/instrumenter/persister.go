package main

import (
	"go/ast"
	"slices"
	"strings"
)

// The names of the Persister's fields. Snapshot is "" if it has none.
type persisterFields struct {
	State    string `json:"state"`
	Snapshot string `json:"snapshot"`
	// The fields that a solution has added, and those of them that a restart keeps, since Copy takes them along.
	Added []string `json:"added"`
	Kept  []string `json:"kept"`
	// Whether MakePersister takes no arguments. It may prepare the added fields.
	HasMaker bool `json:"hasMaker"`
}

func findPersister(files []*file, name string) *persisterFields {
	for _, f := range files {
		fields, has := f.structs()[name]
		if !has {
			continue
		}
		found := persisterFields{Added: []string{}, Kept: []string{}}
		for _, field := range fieldNames(fields) {
			switch strings.ToLower(strings.ReplaceAll(field, "_", "")) {
			case "raftstate":
				found.State = field
			case "snapshot":
				found.Snapshot = field
			case "", "mu":
			default:
				found.Added = append(found.Added, field)
			}
		}
		if found.State != "" {
			found.readFunctions(files, name)
			return &found
		}
	}
	return nil
}

func (found *persisterFields) readFunctions(files []*file, persister string) {
	for _, f := range files {
		for _, function := range f.functions() {
			switch receiverType(function) + "." + function.Name.Name {
			case ".Make" + persister:
				result := f.typesOf(function.Type.Results)
				found.HasMaker = function.Type.Params.NumFields() == 0 && result == "*"+persister

			case persister + ".Copy", persister + ".Checkpoint":
				for _, field := range found.Added {
					if mentions(function.Body, field) && !slices.Contains(found.Kept, field) {
						found.Kept = append(found.Kept, field)
					}
				}
			}
		}
	}
}

// resolveAlias follows `type Persister = storage.Persister`, which a solution leaves behind when it moves the type.
func resolveAlias(files []*file, named *typeName) *typeName {
	if named == nil || named.Package != "" {
		return named
	}
	for _, f := range files {
		object := f.tree.Scope.Lookup(named.Name)
		if object == nil {
			continue
		}
		if spec, isType := object.Decl.(*ast.TypeSpec); isType && spec.Assign.IsValid() {
			if target := f.typeName(spec.Type); target != nil {
				return target
			}
		}
	}
	return named
}

// saveToDisk makes each method that changes the Persister wait for the simulator's disk, and write to it.
func (f *file) saveToDisk(persister string, fields persisterFields) {
	for _, method := range f.functions() {
		if receiverType(method) == persister && changesPersister(method, fields) {
			f.begin(method, "%[1]s.playgroundAwaitDisk(); defer %[1]s.playgroundSave()", f.receiver(method))
		}
	}
}

// changesPersister says whether a method assigns to a field of its receiver that a restart keeps.
func changesPersister(method *ast.FuncDecl, fields persisterFields) bool {
	if len(method.Recv.List[0].Names) == 0 {
		return false
	}
	receiver := method.Recv.List[0].Names[0]
	saved := append([]string{fields.State, fields.Snapshot}, fields.Kept...)
	isSaved := func(left ast.Expr) bool {
		if element, isElement := left.(*ast.IndexExpr); isElement {
			left = element.X
		}
		field, is := left.(*ast.SelectorExpr)
		if !is || !slices.Contains(saved, field.Sel.Name) {
			return false
		}
		owner, is := field.X.(*ast.Ident)
		return is && owner.Obj == receiver.Obj
	}
	for node := range ast.Preorder(method.Body) {
		if assignment, is := node.(*ast.AssignStmt); is && slices.ContainsFunc(assignment.Lhs, isSaved) {
			return true
		}
		if count, is := node.(*ast.IncDecStmt); is && isSaved(count.X) {
			return true
		}
	}
	return false
}

package main

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// A file collects edits of its text. Printing a changed tree instead would move lines.
type file struct {
	name, text string
	tree       *ast.File
	positions  *token.File
	imports    []*ast.ImportSpec
	edits      []edit
}

type edit struct {
	from, to int
	text     string
}

func parse(name, text string) (*file, error) {
	// The parser drops carriage returns from raw strings, and then misplaces their end.
	text = strings.ReplaceAll(strings.TrimPrefix(text, "\uFEFF"), "\r\n", "\n")
	set := token.NewFileSet()
	tree, err := parser.ParseFile(set, name, text, parser.ParseComments)
	if err != nil {
		return nil, err
	}
	return &file{name: name, text: text, tree: tree, positions: set.File(tree.Pos()), imports: slices.Clone(tree.Imports)}, nil
}

func (f *file) line(at token.Pos) int { return f.positions.PositionFor(at, false).Line }

func (f *file) source(from, to token.Pos) string {
	return f.text[f.positions.Offset(from):f.positions.Offset(to)]
}

func (f *file) replace(from, to token.Pos, text string) {
	f.edits = append(f.edits, edit{f.positions.Offset(from), f.positions.Offset(to), text})
}

func (f *file) insert(at token.Pos, text string) { f.replace(at, at, text) }

// remove leaves the line breaks of a comment, an import or a declaration, and removes a semicolon that follows it.
func (f *file) remove(node ast.Node) {
	from, to := f.positions.Offset(node.Pos()), f.positions.Offset(node.End())
	if rest, has := strings.CutPrefix(strings.TrimLeft(f.text[to:], " \t"), ";"); has {
		to = len(f.text) - len(rest)
	}
	f.edits = append(f.edits, edit{from, to, strings.Repeat("\n", strings.Count(f.text[from:to], "\n"))})
}

// edited applies the edits. Those at the same place keep their order.
func (f *file) edited() string {
	slices.SortStableFunc(f.edits, func(one, other edit) int { return cmp.Or(one.from-other.from, one.to-other.to) })
	var text strings.Builder
	done := 0
	for _, one := range f.edits {
		text.WriteString(f.text[done:one.from])
		text.WriteString(one.text)
		done = one.to
	}
	return text.String() + f.text[done:]
}

func importPath(spec *ast.ImportSpec) string {
	text, _ := strconv.Unquote(spec.Path.Value)
	return text
}

// The lab's folder "tester1" holds the package "tester", and "math/rand/v2" holds "rand".
var version = regexp.MustCompile(`(/v\d+|1)$`)

// importOf finds the import that a qualifier such as the "rand" of rand.Intn stands for, or nil.
func (f *file) importOf(qualifier ast.Expr) *ast.ImportSpec {
	name, is := qualifier.(*ast.Ident)
	if !is || name.Obj != nil {
		return nil
	}
	for _, spec := range f.tree.Imports {
		names := []string{path.Base(importPath(spec)), path.Base(version.ReplaceAllString(importPath(spec), ""))}
		if spec.Name != nil {
			names = []string{spec.Name.Name}
		}
		if slices.Contains(names, name.Name) {
			return spec
		}
	}
	return nil
}

func mentions(node ast.Node, name string) bool {
	for inner := range ast.Preorder(node) {
		if ident, is := inner.(*ast.Ident); is && ident.Name == name {
			return true
		}
	}
	return false
}

// receiverType is "" for a function.
func receiverType(function *ast.FuncDecl) string {
	if function.Recv != nil && len(function.Recv.List) > 0 {
		for node := range ast.Preorder(function.Recv.List[0].Type) {
			if name, is := node.(*ast.Ident); is {
				return name.Name
			}
		}
	}
	return ""
}

// functions lists the functions and methods that have a body.
func (f *file) functions() (all []*ast.FuncDecl) {
	for _, decl := range f.tree.Decls {
		if function, is := decl.(*ast.FuncDecl); is && function.Body != nil {
			all = append(all, function)
		}
	}
	return all
}

// begin makes a statement the first of a function.
func (f *file) begin(function *ast.FuncDecl, format string, args ...any) {
	f.insert(function.Body.Lbrace+1, " "+fmt.Sprintf(format, args...)+";")
}

// receiver names the receiver of a method, and gives it a name if it has none.
func (f *file) receiver(method *ast.FuncDecl) string { return f.names(method.Recv, "Self")[0] }

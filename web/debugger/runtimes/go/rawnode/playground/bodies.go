//go:build go1.21

package playground

import (
	"encoding/hex"
	"fmt"
	"reflect"
	"strings"

	"playground/host"
)

func bodyOf(message any) (body string) {
	withoutDraws(func() { body = jsonOf(reflect.ValueOf(message)) })
	return body
}

// jsonOf writes a message with the library's own names, and without the fields that are empty.
func jsonOf(value reflect.Value) string {
	switch value.Kind() {
	case reflect.Pointer:
		return jsonOf(value.Elem())
	case reflect.Struct:
		fields := host.NewObject()
		for nth := 0; nth < value.NumField(); nth++ {
			of, field := value.Type().Field(nth), reflect.Indirect(value.Field(nth))
			if of.IsExported() && !strings.HasPrefix(of.Name, "XXX_") && field.IsValid() && !field.IsZero() {
				fields = fields.JSON(of.Name, jsonOf(field))
			}
		}
		return fields.Closed()
	case reflect.Slice:
		if data, is := value.Interface().([]byte); is {
			if strings.ContainsFunc(string(data), func(letter rune) bool { return letter < ' ' || letter > '~' }) {
				return `"0x` + hex.EncodeToString(data) + `"`
			}
			return string(host.AppendText(nil, string(data)))
		}
		items := make([]string, value.Len())
		for nth := range items {
			items[nth] = jsonOf(value.Index(nth))
		}
		return host.List(items)
	case reflect.Bool, reflect.Uint64:
		return fmt.Sprint(value)
	}
	return string(host.AppendText(nil, fmt.Sprint(value)))
}

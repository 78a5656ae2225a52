package jsruntime

import "strings"

// helperPrefix turns a value of helpers into a name for [Engine.moduleFile].
const helperPrefix = "lockstep:"

// helpers maps modules to files in lib that imitate them. They serve only where a stand-in would
// otherwise, so an installed copy takes precedence.
var helpers = map[string]string{
	"fs":               "fs",
	"fs/promises":      "fs_promises",
	"fs-extra":         "fs",
	"lockstep/project": "project",

	"module": "module",
}

// helper returns the name under which the runtime imitates a module, or else the specifier.
func (c *compiled) helper(specifier string) string {
	file := helpers[strings.TrimPrefix(specifier, "node:")]
	available := c.project.UsesStandIns()
	switch file {
	case "fs", "fs_promises":
		available = len(c.project.Scripts) > 0
	case "project":
		available = true
	}
	if file == "" || !available {
		return specifier
	}
	return helperPrefix + file
}

// Package style holds the stylesheets. web/build concatenates them, sorted by name, into
// style.css.
package style

import _ "embed"

var (
	//go:embed 10-tokens.css
	tokens string
	//go:embed 40-scene.css
	scene string
	//go:embed 41-motion.css
	simple string
	//go:embed 42-chart.css
	chart string
	//go:embed motion-exchange.css
	exchange string
	//go:embed motion-ttl.css
	ttl string
	//go:embed strip-picture.css
	strips string
	//go:embed 45-space.css
	space string
)

// Space returns the CSS of a standalone space-time diagram.
func Space() string { return tokens + scene + space }

// Scene returns the CSS of a standalone picture of a scene.
func Scene() string { return tokens + scene + simple + chart + exchange + ttl + strips }

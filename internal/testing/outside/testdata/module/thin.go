// Package outside holds programs that were written against release e2e7223.
package outside

import (
	"lockstep/web/draw"
	"lockstep/web/scene"
)

// Thin draws the lanes of a picture's options.
func Thin(o scene.Options, p *draw.Picture) {
	v := o.Timeline
	v.DrawThin(p, draw.At(0, 0, 400*draw.Px, v.ThinHeight()), 0)
}

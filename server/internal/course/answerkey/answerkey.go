// Package answerkey gives the right answer of a prediction without playing its whole lesson. It is
// not a method of lesson.Predict, because a release freezes those.
package answerkey

import "sync/atomic"

// Key gives an answer to the struct that embeds it, without adding to that struct's API.
type Key struct{ find func() (int, error) }

// New returns a key that calls find for the index of the right answer, until that succeeds.
func New(find func() (int, error)) Key {
	var known atomic.Pointer[int]
	return Key{func() (int, error) {
		if right := known.Load(); right != nil {
			return *right, nil
		}
		right, err := find()
		if err == nil {
			known.Store(&right)
		}
		return right, err
	}}
}

func (k Key) right() (int, error) { return k.find() }

// Right returns the index of a prediction's right answer. It may have to play the prediction's scene.
func Right(prediction interface{ right() (int, error) }) (int, error) { return prediction.right() }

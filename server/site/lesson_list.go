package site

import "slices"

// maxNavLessons is how many lessons fit in the bar above a lesson on a phone.
const maxNavLessons = 14

// CoreLessons returns the built-in lessons and any that the host ordered among them.
func (v *view) CoreLessons() []entry {
	n := len(v.Course)
	for n > 0 && v.Course[n-1].Custom {
		n--
	}
	return v.Course[:n]
}

// AddedLessons returns the host's lessons that follow the built-in course.
func (v *view) AddedLessons() []entry { return v.Course[len(v.CoreLessons()):] }

// NearbyLessons returns the lessons around the page's.
func (v *view) NearbyLessons() []entry {
	here := slices.IndexFunc(v.Course, func(e entry) bool { return e.Here })
	end := min(len(v.Course), max(maxNavLessons, here+maxNavLessons/2))
	return v.Course[max(0, end-maxNavLessons):end]
}

// lessonCards is the data of the template of the same name.
type lessonCards struct {
	*view
	Entries []entry
}

// Cards pairs a list of lessons with the page's phrases.
func (v *view) Cards(entries []entry) lessonCards { return lessonCards{v, entries} }

// UntranslatedNotice names the language that stands in for the page's.
func (v *view) UntranslatedNotice() string {
	switch lang := v.Lesson.TextLang; {
	case lang == "en":
		return v.Say("site.untranslated")
	case known(lang):
		return v.Say("site.untranslated." + lang)
	}
	return v.Say("site.untranslated.other")
}

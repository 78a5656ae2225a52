check.skip.missed: "The probe did not reach the state that it needs."

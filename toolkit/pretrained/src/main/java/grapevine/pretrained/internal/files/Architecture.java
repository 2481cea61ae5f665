package grapevine.pretrained.internal.files;

import grapevine.base.Quoted;
import java.util.Locale;

/** The kinds of networks that Grapevine builds from a config.json. */
public enum Architecture {
    /** A ResNet in timm's layout, whose tensors have torchvision's names. */
    TIMM_RESNET,
    /** A ResNet in the layout of transformers. */
    RESNET,
    BERT,
    DISTILBERT,
    LLAMA,
    GPT2;

    /** Other timm models whose names begin alike, such as resnet50d and resnet50_gn, have other layers. */
    private static final String TIMM_NAMES = "resnet(18|26|34|50|101|152|200)|wide_resnet(50|101)_2";

    static Architecture of(String model, Json config) {
        String timm = config.text("architecture", ""), type = config.text("model_type", "");
        if (timm.matches(TIMM_NAMES)) return TIMM_RESNET;
        return switch (type) {
            case "resnet", "bert", "distilbert", "llama", "gpt2" -> valueOf(type.toUpperCase(Locale.ROOT));
            default ->
                throw new IllegalArgumentException(
                        model + " needs to be a ResNet, BERT, DistilBERT, Llama or GPT-2, got "
                                + Quoted.of(!timm.isEmpty() ? timm : !type.isEmpty() ? type : "no model_type")
                                        .replaceAll("\\R", " ")
                                + " in config.json; export other models in Python for model(new Exported(file)). They get no"
                                + " tokenizer, so for texts save the token numbers and the labels for data(new Npz(file))");
        };
    }
}
